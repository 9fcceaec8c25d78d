package dev.faultline.protocols.cache.invariants;

import dev.faultline.check.Claim;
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
  private static Optional<Claim> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case CacheFact.EntryStored stored -> Optional.of(new Claim(stored.key(), "cached"));
      case CacheFact.EntryServed served -> Optional.of(new Claim(served.key(), "cached"));
      case CacheFact.EntryMissed missed -> Optional.of(new Claim(missed.key(), "not cached"));
      case CacheFact.EntryInvalidated entry -> Optional.of(new Claim(entry.key(), "not cached"));
      case CacheFact.EntryEvicted evicted -> Optional.of(new Claim(evicted.key(), "not cached"));
      case CacheFact.DatabaseCalled call -> about(call.id(), "running");
      case CacheFact.InvalidationIssued issued -> about(issued.write(), "running");
      case CacheFact.DatabaseReturned call -> about(call.id(), "running");
      case CacheFact.CallFinished call -> about(call.id(), "finished");
      default -> Optional.empty();
    };
  }

  private static Optional<Claim> about(RequestId id, String state) {
    return Optional.of(new Claim("request " + id.number() + " of " + id.session().client(), state));
  }
}
