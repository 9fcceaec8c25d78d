package dev.faultline.protocols.primarybackup.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.check.LostWrites;
import dev.faultline.protocols.durable.SyncBeforeAckInvariant;
import dev.faultline.protocols.primarybackup.PrimaryBackupConfig;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Acknowledged;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Hinted;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Hints;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Promoted;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Confirm;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Grant;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Noted;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Stopped;
import dev.faultline.protocols.primarybackup.WriteOrderFact;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Selects the invariants that match the guarantees of each replication mode. */
public final class PrimaryBackupInvariants {
  private PrimaryBackupInvariants() {}

  public static List<Invariant> of(PrimaryBackupConfig config) {
    List<Invariant> invariants =
        new ArrayList<>(
            List.of(
                new OnePrimaryPerEpochInvariant(),
                new NoDuplicateWriteInvariant(),
                new ReplicaConvergenceInvariant()));
    invariants.addAll(
        switch (config.mode()) {
          case SYNCHRONOUS -> List.of(AckedWriteDurabilityInvariant.always());
          case SEMI_SYNCHRONOUS ->
              List.of(
                  AckedWriteDurabilityInvariant.always(),
                  new MinInSyncBackupsInvariant(config.awaitedBackups()));
          case ASYNCHRONOUS ->
              List.of(AckedWriteDurabilityInvariant.withAnyCopy(), new BoundedWriteLossInvariant());
        });
    if (config.whenUnreachable() == PrimaryBackupConfig.Unreachable.DIVERGE) {
      invariants.add(new HintedHandoffInvariant());
    }
    invariants.addAll(
        List.of(
            syncBeforeAck(), new MonotonicEpochAndAckInvariant(), new SameLogSameDataInvariant()));
    return invariants;
  }

  /**
   * Returns the invariant that state is durable before a node acknowledges it. Hints have their own
   * write-ahead log, which other responses do not wait for.
   */
  private static Invariant syncBeforeAck() {
    return new SyncBeforeAckInvariant(
        "primary-backup",
        List.of(Confirm.class, Stopped.class, Noted.class, Grant.class, Hinted.class),
        (node, emitted) ->
            emitted.unsynced().contains(emitted.content() instanceof Hinted ? "hints/wal" : "wal"));
  }

  /** Creates one run's counter of the writes that a failover loses, or an older hint overwrites. */
  public static LostWrites lostWrites() {
    LostWriteDetector<NodeId> lostWrites = new LostWriteDetector<>();
    OverwrittenWriteDetector overwritten = new OverwrittenWriteDetector();
    Map<NodeId, Long> hints = new TreeMap<>();
    return new LostWrites() {
      @Override
      public List<Class<? extends Fact>> observes() {
        return List.of(
            Promoted.class, Acknowledged.class, Hints.class, Hinted.class, WriteOrderFact.class);
      }

      @Override
      public long on(Fact fact, NodeId node) {
        if (fact instanceof Hints(long held)) {
          hints.put(node, held);
        }
        List<LostWriteDetector.Loss<NodeId>> inFailover = lostWrites.on(fact, node);
        inFailover.forEach(loss -> overwritten.forget(loss.write().write()));
        return inFailover.size() + overwritten.on(fact);
      }

      @Override
      public long unsettled() {
        return hints.values().stream().mapToLong(Long::longValue).sum();
      }
    };
  }
}
