package dev.faultline.protocols.blocks.invariants.metadata;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.blocks.MetadataFact.LeaseExpired;
import dev.faultline.protocols.blocks.MetadataFact.LeaseRenewed;
import dev.faultline.protocols.blocks.config.StorageConfig;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A lease expires no earlier than its limit after the last renewal, on the name node's clock. */
final class NoEarlyLeaseExpiryInvariant extends NamedInvariant {

  private record Lease(NodeId nameNode, long id) {}

  private final StorageConfig config;
  private final Map<Lease, Long> renewedAt = new HashMap<>();

  NoEarlyLeaseExpiryInvariant(StorageConfig config) {
    super(
        MetadataInvariants.about(NoEarlyLeaseExpiryInvariant::subjectOf),
        "lease-limits",
        "A lease that expires early fails the write of a client that has renewed it in time.",
        List.of(LeaseRenewed.class, LeaseExpired.class));
    this.config = config;
  }

  private static String subjectOf(Fact fact) {
    return "lease "
        + (fact instanceof LeaseRenewed renewed ? renewed.lease() : ((LeaseExpired) fact).lease());
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof LeaseRenewed(long lease, long now)) {
      renewedAt.put(new Lease(node, lease), now);
    } else if (fact instanceof LeaseExpired(long lease, long now, boolean hard)) {
      Duration age = Duration.ofNanos(now - renewedAt.getOrDefault(new Lease(node, lease), now));
      Duration limit = hard ? config.hdfs().leaseHardLimit() : config.leaseSoftLimit();
      if (age.compareTo(limit) < 0) {
        violated(
            verdicts,
            "%s expired lease %d only %s after its renewal; the limit is %s",
            node,
            lease,
            Durations.words(age),
            Durations.words(limit));
      }
    }
  }
}
