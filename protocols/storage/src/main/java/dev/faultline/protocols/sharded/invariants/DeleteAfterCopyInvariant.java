package dev.faultline.protocols.sharded.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.sharded.ShardFact.MoveFinished;
import dev.faultline.protocols.sharded.ShardFact.ShardActivated;
import dev.faultline.protocols.sharded.ShardFact.SourceDeleted;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks that a source deletes its shard, but only once the destination has committed its copy. */
final class DeleteAfterCopyInvariant extends NamedInvariant {
  private final Set<Long> activated = new HashSet<>();
  private final Set<Long> deleted = new HashSet<>();

  DeleteAfterCopyInvariant() {
    super(
        ShardFactSummarizer.GROUP,
        "delete-last",
        "Until the destination has committed a shard, the source has the only durable copy.",
        List.of(ShardActivated.class, SourceDeleted.class, MoveFinished.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof ShardActivated activation) {
      activated.add(activation.move());
    } else if (fact instanceof SourceDeleted(long move, Shard shard)
        && deleted.add(move)
        && !activated.contains(move)) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s deleted shard %d before the destination had committed it",
          node,
          shard.id());
    } else if (fact instanceof MoveFinished end
        && !end.aborted()
        && !deleted.contains(end.move())) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "move %d finished, but its source still has the shard",
          end.move());
    }
  }
}
