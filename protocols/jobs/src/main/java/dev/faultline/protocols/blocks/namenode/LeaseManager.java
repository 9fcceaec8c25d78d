package dev.faultline.protocols.blocks.namenode;

import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.Edit;
import dev.faultline.protocols.blocks.MetadataFact.LeaseExpired;
import dev.faultline.protocols.blocks.MetadataFact.LeaseRenewed;
import dev.faultline.protocols.blocks.NameNodeCall;
import dev.faultline.protocols.blocks.journal.EditLog;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Ends the leases that writers do not renew. Safety depends on no clock, because each commit names
 * its lease in the edit log.
 */
final class LeaseManager {
  private final NameNodeState state;
  private final EditLog log;
  private final Map<Long, Long> renewedAt = new LinkedHashMap<>();

  LeaseManager(NameNodeState state, EditLog log) {
    this.state = state;
    this.log = log;
    // The renewals that the previous name node got are unknown.
    state.namespace().leases().forEach(this::renew);
  }

  void renew(long lease) {
    if (state.namespace().leases().contains(lease)) {
      long now = state.context().nanoTime();
      renewedAt.put(lease, now);
      state.context().report(new LeaseRenewed(lease, now));
    }
  }

  /** Frees a file for another writer if its lease is beyond the soft limit. */
  void checkSoftLimit(String path) {
    state.namespace().leaseOf(path).ifPresent(lease -> check(lease, false));
  }

  void checkHardLimits() {
    renewedAt.keySet().retainAll(state.namespace().leases());
    List.copyOf(renewedAt.keySet()).forEach(lease -> check(lease, true));
  }

  private void check(long lease, boolean hard) {
    BlockStoreClusterSetup cluster = state.cluster();
    Duration limit = hard ? cluster.hdfs().leaseHardLimit() : cluster.config().leaseSoftLimit();
    long now = state.context().nanoTime();
    Long renewed = renewedAt.get(lease);
    if (renewed != null && cluster.rules().hasLeaseExpired(now - renewed, limit)) {
      renewedAt.remove(lease);
      state.context().report(new LeaseExpired(lease, now, hard));
      log.append(new Edit(Optional.empty(), 0, new NameNodeCall.Close(lease)));
      log.sync(() -> {});
    }
  }
}
