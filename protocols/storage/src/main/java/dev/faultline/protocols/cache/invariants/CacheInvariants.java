package dev.faultline.protocols.cache.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Invariant;
import dev.faultline.check.InvariantGroupSettings;
import dev.faultline.protocols.cache.BackingStoreAdapter;
import dev.faultline.protocols.cache.CacheConfig;
import dev.faultline.protocols.cache.CacheFact;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The invariants of the cache. They may be idle, since a workload need not read or write. */
public final class CacheInvariants {
  static final InvariantGroupSettings GROUP =
      InvariantGroupSettings.of("cache", CacheInvariants::claim).mayBeIdle();

  private CacheInvariants() {}

  /** Creates the invariants that apply to a configuration. */
  public static List<Invariant> all(CacheConfig config, BackingStoreAdapter store) {
    List<Invariant> all =
        new ArrayList<>(
            List.of(
                new CacheExpiryInvariant(config),
                new CachedValueValidityInvariant(store),
                new InvalidationAfterWriteInvariant(store)));
    config.leases().ifPresent(leases -> all.add(new CacheLeaseInvariant(leases.interval())));
    if (config.ejectFor().isEmpty()) {
      all.add(new OneNodePerKeyInvariant());
    }
    return all;
  }

  /** The facts of a cache node are about a key, and those of a client about its request. */
  private static Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case CacheFact.EntryStored stored -> Optional.of(new FactAssertion(stored.key(), "cached"));
      case CacheFact.EntryServed served -> Optional.of(new FactAssertion(served.key(), "cached"));
      case CacheFact.EntryMissed missed ->
          Optional.of(new FactAssertion(missed.key(), "not cached"));
      case CacheFact.EntryInvalidated entry ->
          Optional.of(new FactAssertion(entry.key(), "not cached"));
      case CacheFact.EntryEvicted evicted ->
          Optional.of(new FactAssertion(evicted.key(), "not cached"));
      case CacheFact.DatabaseCalled call -> about(call.id(), "running");
      case CacheFact.InvalidationIssued issued -> about(issued.write(), "running");
      case CacheFact.DatabaseReturned call -> about(call.id(), "running");
      case CacheFact.CallFinished call -> about(call.id(), "finished");
      default -> Optional.empty();
    };
  }

  private static Optional<FactAssertion> about(RequestId id, String state) {
    return Optional.of(
        new FactAssertion("request " + id.number() + " of " + id.session().client(), state));
  }
}
