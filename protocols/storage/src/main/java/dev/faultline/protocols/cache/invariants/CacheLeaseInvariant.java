package dev.faultline.protocols.cache.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.cache.CacheFact.EntryInvalidated;
import dev.faultline.protocols.cache.CacheFact.EntryMissed;
import dev.faultline.protocols.cache.CacheFact.EntryStored;
import dev.faultline.protocols.cache.CacheFact.RefillAbandoned;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A key has one lease at a time, and only the read that holds it refills the key. */
final class CacheLeaseInvariant extends NamedInvariant {
  private final Duration interval;

  /** The latest fact about each key, by node. A lease is outstanding if that fact is a miss. */
  private final Map<NodeId, Map<String, Sighting>> nodes = new HashMap<>();

  CacheLeaseInvariant(Duration interval) {
    super(
        CacheInvariants.GROUP,
        "leases",
        "A refill without a valid lease can cache an overwritten value, and a second lease lets a stampede through.",
        List.of(
            EntryMissed.class,
            EntryStored.class,
            EntryInvalidated.class,
            RefillAbandoned.class,
            Crashed.class));
    this.interval = interval;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    Map<String, Sighting> latest = nodes.computeIfAbsent(node, any -> new HashMap<>());
    Sighting now = verdicts.sighting();
    switch (fact) {
      case EntryMissed miss -> checkGrant(miss, node, latest.put(miss.key(), now), verdicts);
      case EntryStored stored -> checkRefill(stored, node, latest.put(stored.key(), now), verdicts);
      case EntryInvalidated invalidated -> latest.put(invalidated.key(), now);
      case RefillAbandoned(String key) -> latest.put(key, now);
      default -> latest.clear();
    }
  }

  private void checkGrant(
      EntryMissed miss, NodeId node, @Nullable Sighting before, Verdicts verdicts) {
    if (before != null
        && before.fact() instanceof EntryMissed lease
        && miss.uptime() - lease.uptime() < interval.toNanos()) {
      verdicts.violated(
          evidence(before, verdicts),
          ViolationMessage.of(
              "%s granted a second lease on %s less than the lease interval of %s after the first",
              node, miss.key(), Durations.format(interval)));
    }
  }

  private static void checkRefill(
      EntryStored stored, NodeId node, @Nullable Sighting before, Verdicts verdicts) {
    boolean holdsLease =
        before != null
            && before.fact() instanceof EntryMissed lease
            && stored.value().source().equals(Optional.of(lease.read()));
    if (stored.isRefill() && !holdsLease) {
      verdicts.violated(
          evidence(before, verdicts),
          "%s accepted a refill of %s without a valid lease",
          node,
          stored.key());
    }
  }
}
