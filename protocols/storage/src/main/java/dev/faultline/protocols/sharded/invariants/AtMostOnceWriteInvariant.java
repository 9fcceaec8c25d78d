package dev.faultline.protocols.sharded.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.sharded.ShardAudit.WriteApplied;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks that a write takes effect at one position of one shard, wherever its retries go. */
final class AtMostOnceWriteInvariant extends NamedInvariant {
  private final Map<RequestId, Sighting> applied = new HashMap<>();

  AtMostOnceWriteInvariant() {
    super(
        ShardFactSummarizer.GROUP,
        "applied-once",
        "A retry that takes effect again can undo what others wrote in between.",
        List.of(WriteApplied.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    RequestId id = ((WriteApplied) fact).id();
    Sighting first = applied.putIfAbsent(id, verdicts.sighting());
    if (first != null && !first.fact().equals(fact)) {
      verdicts.violated(
          List.of(first, verdicts.sighting()),
          "%s applied request %d of %s a second time",
          node,
          id.number(),
          id.session().client());
    }
  }
}
