package dev.faultline.protocols.primarybackup;

import dev.faultline.node.Timer;
import dev.faultline.protocols.detector.FixedTimeoutDetector;
import dev.faultline.protocols.detector.Suspicion;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Suspected;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Confirm;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Copy;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Ship;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The primary's replication state for one backup. One batch is in flight at a time, and new entries
 * wait for the next. A batch is resent only after the backup has responded to a later probe, so
 * that duplicates do not saturate a slow link.
 */
final class BackupProgress {
  private final ServerContext node;
  private final long epoch;
  private final NodeId id;
  private final LongSupplier rounds;
  private final Suspicion suspicion;
  private final Timer probeTimer;
  private boolean suspected;
  private long sentAt;

  /** How long a batch may stay unacknowledged before the backup is probed, in nanoseconds. */
  private long probeTimeoutNanos;

  /** The end of the backup's log; null until the backup has reported it. */
  private @Nullable Position end;

  /** The index up to which the backup has persisted the primary's log (Raft's match index). */
  private long matched;

  private long sentRound;
  private long confirmedRound;

  /** The log index that counts as caught up; empty while suspected or not yet in this epoch. */
  private OptionalLong catchUpIndex = OptionalLong.empty();

  /**
   * Creates the state of a backup whose log ended at {@code end} when it was fenced; null if it did
   * not respond. {@code rounds} supplies the sequence numbers of the primary's messages.
   */
  BackupProgress(
      ServerContext node, long epoch, NodeId id, @Nullable Position end, LongSupplier rounds) {
    this.node = node;
    this.epoch = epoch;
    this.id = id;
    this.end = end;
    this.rounds = rounds;
    matched = end != null && node.log().canResumeFrom(end) ? end.index() : 0;
    suspicion = new FixedTimeoutDetector(node.config().failureTimeout(), node.now());
    probeTimer = node.context().timer("batch overdue", this::probeAgain);
    probeTimeoutNanos = node.config().heartbeat().toNanos();
  }

  void heartbeat() {
    if (!suspected && suspicion.suspects(node.now())) {
      suspected = true;
      catchUpIndex = OptionalLong.empty();
      node.report(new Suspected(id));
    }
    probe();
  }

  private void probe() {
    node.send(id, new Ship(epoch, rounds.getAsLong(), node.log().end(), List.of(), node.bytes(0)));
  }

  private void probeAgain() {
    probe();
    probeTimeoutNanos += probeTimeoutNanos / 2;
    startProbeTimer();
  }

  /** Starts the probe timer, so that a lost batch does not block clients until a heartbeat. */
  private void startProbeTimer() {
    if (probeTimeoutNanos < node.config().heartbeat().toNanos()) {
      probeTimer.restart(probeTimeoutNanos);
    }
  }

  /** Sends missing entries, or an empty batch if only {@code wantedRound} is unconfirmed. */
  void ship(long wantedRound) {
    ReplicaLog log = node.log();
    if (end == null || sentRound > confirmedRound || has(log.end().index(), wantedRound)) {
      return;
    }
    sentRound = rounds.getAsLong();
    sentAt = node.now();
    startProbeTimer();
    if (log.canResumeFrom(end)) {
      List<Entry> entries = log.after(end, node.config().batch());
      node.send(id, new Ship(epoch, sentRound, end, entries, node.bytes(entries.size())));
    } else {
      Snapshot snapshot = log.snapshot();
      node.send(id, new Copy(epoch, sentRound, snapshot, node.bytes(snapshot.pairs().size())));
    }
  }

  void confirmed(Confirm confirm) {
    suspicion.heard(node.now());
    suspected = false;
    confirmedRound = Math.max(confirmedRound, confirm.round());
    if (confirm.round() == sentRound) {
      probeTimeoutNanos =
          Math.max(3 * (node.now() - sentAt), node.config().heartbeat().toNanos() / 10);
    }
    if (confirmedRound >= sentRound) {
      probeTimer.cancel();
    }
    if (end == null || confirm.end().isAfter(end) || confirm.round() == confirmedRound) {
      end = confirm.end();
    }
    if (end.epoch() == epoch) {
      matched = Math.max(matched, end.index());
      catchUpIndex = OptionalLong.of(catchUpIndex.orElse(node.log().end().index()));
    }
  }

  /** Returns whether the backup has the log up to an index and has confirmed at least a round. */
  boolean has(long index, long round) {
    return matched >= index && confirmedRound >= round;
  }

  /**
   * Returns whether the backup is replicating this epoch's log. The primary then waits for it,
   * because otherwise it might never catch up.
   */
  boolean follows() {
    return catchUpIndex.isPresent();
  }

  boolean hasCaughtUp() {
    return follows() && matched >= catchUpIndex.getAsLong();
  }

  boolean isSuspected() {
    return suspected;
  }

  long lag() {
    return node.log().end().index() - matched;
  }

  long matched() {
    return matched;
  }

  NodeId id() {
    return id;
  }
}
