package dev.faultline.protocols.sharded.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.sharded.ShardAudit.ReadExecuted;
import dev.faultline.protocols.sharded.ShardAudit.ServerStarted;
import dev.faultline.protocols.sharded.ShardAudit.WriteApplied;
import dev.faultline.protocols.sharded.ShardFact.ShardActivated;
import dev.faultline.protocols.sharded.ShardFact.ShardFenced;
import dev.faultline.protocols.sharded.ShardFact.ShardSplit;
import dev.faultline.protocols.sharded.ShardFact.ShardsMerged;
import dev.faultline.protocols.sharded.placement.Partitioner;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a shard serves only its own keys, and only between its activation and its fence,
 * split or merge. A lagging replica may still finish a read that was confirmed before the fence, so
 * reads are judged by what their own node has applied.
 */
final class SingleShardOwnerInvariant extends NamedInvariant {
  private final Partitioner partitioner;
  private final Map<ShardVersion, Tenure> tenures = new HashMap<>();
  private final Set<Long> fencedMoves = new HashSet<>();
  private final Map<NodeId, Set<Tenure>> endedOnNode = new HashMap<>();

  private static final class Tenure {
    private int writes;
    private @Nullable Sighting end;
  }

  SingleShardOwnerInvariant(Partitioner partitioner) {
    super(
        ShardFactSummarizer.GROUP,
        "single-owner",
        "If two owners serve a key, each misses the writes that the other acknowledges.",
        List.of(
            ServerStarted.class,
            ShardFenced.class,
            ShardActivated.class,
            ShardSplit.class,
            ShardsMerged.class,
            WriteApplied.class,
            ReadExecuted.class,
            Crashed.class));
    this.partitioner = partitioner;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case WriteApplied write -> checkWrite(write, node, verdicts);
      case ReadExecuted read -> checkRead(read, node, verdicts);
      case ServerStarted initial when tenures.isEmpty() -> initial.shards().forEach(this::begin);
      case ShardFenced fenced -> {
        fencedMoves.add(fenced.move());
        end(fenced.shard(), node, verdicts);
      }
      case ShardActivated activated -> activate(activated, node, verdicts);
      case ShardSplit split -> {
        end(split.parent(), node, verdicts);
        begin(split.left());
        begin(split.right());
      }
      case ShardsMerged merge -> {
        end(merge.left(), node, verdicts);
        end(merge.right(), node, verdicts);
        begin(merge.merged());
      }
      case Crashed crashed -> endedOnNode.remove(node);
      default -> {}
    }
  }

  private Tenure begin(Shard shard) {
    return tenures.computeIfAbsent(new ShardVersion(shard), any -> new Tenure());
  }

  private void end(Shard shard, NodeId node, Verdicts verdicts) {
    Tenure tenure = begin(shard);
    if (tenure.end == null) {
      tenure.end = verdicts.sighting();
    } else if (!tenure.end.fact().equals(verdicts.sighting().fact())) {
      verdicts.violated(
          List.of(tenure.end, verdicts.sighting()),
          ViolationMessage.of("the ownership of shard %d was released twice", shard.id()));
    }
    endedOnNode.computeIfAbsent(node, any -> new HashSet<>()).add(tenure);
  }

  private void activate(ShardActivated activated, NodeId node, Verdicts verdicts) {
    begin(activated.shard());
    if (!fencedMoves.contains(activated.move())) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s serves shard %d, whose previous owner is not fenced",
          node,
          activated.shard().id());
    }
  }

  private void checkWrite(WriteApplied write, NodeId node, Verdicts verdicts) {
    Tenure tenure = tenures.get(new ShardVersion(write.shard()));
    if (tenure != null && write.count() <= tenure.writes) {
      return;
    }
    if (tenure == null
        || !write.shard().interval().contains(partitioner.position(write.write().key()))) {
      reportForeign(write.shard(), node, verdicts);
    } else if (tenure.end != null) {
      verdicts.violated(
          List.of(tenure.end, verdicts.sighting()),
          ViolationMessage.of(
              "%s applied a write to shard %d after releasing its ownership",
              node, write.shard().id()));
    } else {
      tenure.writes = write.count();
    }
  }

  private void checkRead(ReadExecuted read, NodeId node, Verdicts verdicts) {
    Tenure tenure = tenures.get(new ShardVersion(read.shard()));
    if (tenure == null || !read.shard().interval().equals(read.route().interval())) {
      reportForeign(read.shard(), node, verdicts);
    } else if (tenure.end != null && endedOnNode.getOrDefault(node, Set.of()).contains(tenure)) {
      verdicts.violated(
          List.of(tenure.end, verdicts.sighting()),
          ViolationMessage.of(
              "%s served a read from shard %d after releasing its ownership",
              node, read.shard().id()));
    }
  }

  private static void reportForeign(Shard shard, NodeId node, Verdicts verdicts) {
    verdicts.violated(
        List.of(verdicts.sighting()),
        "%s served a request from shard %d, which is not active or has other keys than the request was for",
        node,
        shard.id());
  }
}
