package dev.faultline.protocols.cache.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.cache.BackingStoreAdapter;
import dev.faultline.protocols.cache.CacheFact.CallFinished;
import dev.faultline.protocols.cache.CacheFact.DatabaseReturned;
import dev.faultline.protocols.cache.CacheFact.InvalidationIssued;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A write that may have taken effect issues an invalidation after the database has returned. */
final class InvalidationAfterWriteInvariant extends NamedInvariant {
  private final BackingStoreAdapter store;

  /** The operations that the database has returned, with no invalidation since. */
  private final Map<RequestId, Sighting> returned = new HashMap<>();

  InvalidationAfterWriteInvariant(BackingStoreAdapter store) {
    super(
        CacheInvariants.GROUP,
        "writes-invalidate",
        "Unless an invalidation follows the write, the old value can stay cached until it expires.",
        List.of(DatabaseReturned.class, InvalidationIssued.class, CallFinished.class));
    this.store = store;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof DatabaseReturned call && !(call.outcome() instanceof Outcome.Failed)) {
      returned.put(call.id(), verdicts.sighting());
    } else if (fact instanceof InvalidationIssued issued) {
      returned.remove(issued.write());
    } else if (fact instanceof CallFinished call) {
      Sighting write = returned.remove(call.id());
      Optional<String> key = store.keyWritten(call.operation());
      if (write != null && key.isPresent()) {
        verdicts.violated(
            evidence(write, verdicts),
            "%s wrote %s and did not invalidate it afterwards",
            node,
            key.get());
      }
    }
  }
}
