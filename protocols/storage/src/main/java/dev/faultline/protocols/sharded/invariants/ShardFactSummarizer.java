package dev.faultline.protocols.sharded.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.InvariantGroupSettings;
import dev.faultline.protocols.sharded.ShardAudit;
import dev.faultline.protocols.sharded.ShardFact;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Optional;

/** Says what a fact asserts about one shard, for the explanation of a violation. */
final class ShardFactSummarizer {
  static final InvariantGroupSettings GROUP =
      InvariantGroupSettings.of("sharded-store", ShardFactSummarizer::of);

  private ShardFactSummarizer() {}

  private static Optional<FactAssertion> of(Fact fact, NodeId node) {
    return switch (fact) {
      case ShardFact.MoveStarted started -> about(started.shard(), "moving");
      case ShardFact.ShardFenced fenced -> about(fenced.shard(), "fenced");
      case ShardFact.OwnerSwitched switched -> about(switched.shard(), "switched");
      case ShardFact.ShardActivated activated -> about(activated.shard(), "serving");
      case ShardFact.SourceDeleted deleted -> about(deleted.shard(), "deleted");
      case ShardFact.ShardSplit split -> about(split.parent(), "split");
      case ShardFact.ShardsMerged merge -> about(merge.merged(), "merged");
      case ShardAudit.WriteApplied write -> about(write.shard(), "serving");
      case ShardAudit.ReadExecuted read -> about(read.shard(), "serving");
      case ShardAudit.ShardContents held -> about(held.shard(), "serving");
      default -> Optional.empty();
    };
  }

  private static Optional<FactAssertion> about(Shard shard, String state) {
    return Optional.of(new FactAssertion("shard " + shard.id(), state));
  }
}
