package dev.faultline.protocols.leaderless.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.leaderless.AuditFact;
import dev.faultline.protocols.leaderless.AuditFact.CoordinatorSaturated;
import dev.faultline.protocols.leaderless.AuditFact.DiskLost;
import dev.faultline.protocols.leaderless.AuditFact.HintMerged;
import dev.faultline.protocols.leaderless.AuditFact.HintRemoved;
import dev.faultline.protocols.leaderless.AuditFact.HintSkipped;
import dev.faultline.protocols.leaderless.AuditFact.ReadResolved;
import dev.faultline.protocols.leaderless.AuditFact.ReadServed;
import dev.faultline.protocols.leaderless.AuditFact.ReadStarted;
import dev.faultline.protocols.leaderless.AuditFact.Recovered;
import dev.faultline.protocols.leaderless.AuditFact.RepairServed;
import dev.faultline.protocols.leaderless.AuditFact.RequestClosed;
import dev.faultline.protocols.leaderless.AuditFact.RequestDropped;
import dev.faultline.protocols.leaderless.AuditFact.RequestFailed;
import dev.faultline.protocols.leaderless.AuditFact.RowMerged;
import dev.faultline.protocols.leaderless.AuditFact.WriteFailed;
import dev.faultline.protocols.leaderless.AuditFact.WriteIssued;
import dev.faultline.protocols.leaderless.AuditFact.WriteStarted;
import dev.faultline.protocols.leaderless.QuorumFact.HintDiscarded;
import dev.faultline.protocols.leaderless.QuorumFact.HintExpired;
import dev.faultline.protocols.leaderless.QuorumFact.RingChanged;
import dev.faultline.protocols.leaderless.QuorumFact.TombstonePurged;
import dev.faultline.protocols.leaderless.QuorumFact.WriteAcknowledged;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.ring.RingState;
import dev.faultline.trace.Crashed;
import dev.faultline.values.NodeId;

/**
 * Passes the facts of a run to the audits. It finds every anomaly, whether or not the settings
 * allow it.
 */
public final class QuorumInvariantChecker {
  private final ClusterHistory cluster;
  private final ConsistencyLevelChecker requests;
  private final ReplicaStateChecker replicas;
  private final HintedHandoffChecker hints;
  private final LostWriteChecker losses;
  private final AntiEntropyChecker antiEntropy;
  private final GossipGenerationChecker generations;

  public QuorumInvariantChecker(QuorumConfig config, ViolationSink findings) {
    cluster = new ClusterHistory(config, findings);
    requests = new ConsistencyLevelChecker(cluster);
    replicas = new ReplicaStateChecker(cluster);
    hints = new HintedHandoffChecker(cluster);
    losses = new LostWriteChecker(cluster);
    antiEntropy = new AntiEntropyChecker(cluster);
    generations = new GossipGenerationChecker(cluster);
  }

  public void on(Sighting sighting) {
    switch (sighting.fact()) {
      case AuditFact fact -> onAudit(fact, sighting.node(), sighting);
      case WriteAcknowledged ack -> requests.onAcknowledged(ack, sighting);
      case TombstonePurged purge -> replicas.onPurged(purge, sighting);
      case HintExpired expired -> cluster.key(expired.key()).lostHint = true;
      case HintDiscarded discarded -> hints.onDiscarded(sighting.node(), discarded);
      case Crashed crashed -> requests.onCrash(sighting.node());
      case RingChanged(RingState ring) -> onRingChanged(ring);
      default -> {}
    }
  }

  private void onRingChanged(RingState ring) {
    cluster.learn(ring);
    if (ring.phase() == RingState.Phase.STREAMING) {
      ring.dead()
          .ifPresent(dead -> {
            cluster.dead.add(dead);
            replicas.onDeclaredDead(dead);
          });
    } else {
      cluster.dead.removeAll(ring.servingNodes());
      replicas.onReadsSwitched();
    }
    ring.dead().ifPresent(dead -> cluster.declaredDeadIn.put(dead, ring.epoch()));
  }

  private void onDiskLost(NodeId node) {
    cluster.blank.add(node);
    generations.onDiskLost(node);
    replicas.onDiskLost(node);
    hints.onDiskLost(node);
  }

  private void onAudit(AuditFact fact, NodeId node, Sighting sighting) {
    switch (fact) {
      case RowMerged merge -> {
        requests.onStored(node, merge.id(), /* asHint= */ false);
        losses.onMerged(merge);
        replicas.onMerged(node, merge);
      }
      case ReadServed served -> requests.onServed(node, served);
      case RequestClosed closed -> requests.onClosed(closed.id());
      case ReadStarted start -> requests.onReadStarted(node, start);
      case ReadResolved read -> {
        replicas.onRead(read);
        requests.onResolved(read, sighting);
      }
      case WriteIssued write -> {
        cluster.key(write.key()).issue(write.version(), write.read());
        losses.onIssued(write);
      }
      case WriteStarted start -> requests.onWriteStarted(node, start);
      case WriteFailed failure -> replicas.onFailed(failure, sighting);
      case HintMerged merge -> {
        requests.onStored(node, merge.id(), /* asHint= */ true);
        hints.onMerged(node, merge.hint());
      }
      case HintSkipped skipped -> requests.onHintSkipped(skipped.id());
      case DiskLost lost -> onDiskLost(node);
      case RequestFailed forMetrics -> {}

      case RequestDropped dropped -> {}
      case CoordinatorSaturated saturated -> {}
      case HintRemoved removal -> hints.onRemoved(node, removal);
      case RepairServed repair -> antiEntropy.onServed(node, repair);
      case Recovered recovered -> {
        generations.onStarted(recovered.generation(), sighting);
        cluster.blank.remove(node);
        cluster.learn(recovered.ring());
        replicas.onRecovered(node, recovered);
        hints.onRecovered(node, recovered.hints());
      }
    }
  }

  public int pendingHints() {
    return hints.pending().size();
  }

  boolean isQuiescent() {
    return requests.isIdle()
        && hints.deliverable() == 0
        && !cluster.hasUnblockedMovement()
        && (cluster.config.repairInterval().isEmpty()
            || replicas.divergentKeys().findAny().isEmpty());
  }

  /** Checks the final state. */
  public void finish() {
    losses.check(hints.pending());
    boolean repairs = cluster.config.repairInterval().isPresent();
    cluster.findings.tested(QuorumSafetyProperty.REPLICAS_CONVERGE, repairs);
    replicas
        .divergentKeys()
        .forEach(key ->
            cluster.findings.found(
                QuorumSafetyProperty.REPLICAS_CONVERGE,
                repairs ? ViolationSink.Excuse.NONE : ViolationSink.Excuse.NOT_PROMISED,
                null,
                ViolationMessage.of("the replicas of %s still differ", key)));
    cluster.require(
        QuorumSafetyProperty.HANDOFFS_FINISH,
        hints.deliverable() == 0,
        null,
        () -> ViolationMessage.of("hints are still undelivered: %s", pendingHints()));
    cluster.require(
        QuorumSafetyProperty.HANDOFFS_FINISH,
        !cluster.hasUnblockedMovement(),
        null,
        () -> ViolationMessage.of("a range movement has not finished"));
  }
}
