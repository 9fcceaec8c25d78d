package dev.faultline.protocols.primarybackup;

import dev.faultline.node.Timer;
import dev.faultline.protocols.detector.FixedTimeout;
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
 * A backup as its primary sees it. One batch is on its way at a time, and what comes meanwhile goes
 * with the next. Only an answer to a later question has a batch sent again, so a narrow link is not
 * filled with copies.
 */
final class Backup {
  private final Seat seat;
  private final long epoch;
  private final NodeId id;
  private final LongSupplier rounds;
  private final Suspicion suspicion;
  private final Timer overdue;
  private boolean suspected;
  private long sentAt;

  /** How long a batch may take before the backup is asked about it, nanoseconds. */
  private long patience;

  /** Where its log ends, if it has said so. */
  private @Nullable Position end;

  /** Up to which index its disk has the primary's log. */
  private long matched;

  private long sentRound;
  private long confirmedRound;

  /**
   * From when it follows in this epoch until it is suspected: the index at which it has caught up.
   */
  private OptionalLong target = OptionalLong.empty();

  /**
   * @param end where its log ended when it was fenced; null if it did not answer
   * @param rounds numbers the primary's messages
   */
  Backup(Seat seat, long epoch, NodeId id, @Nullable Position end, LongSupplier rounds) {
    this.seat = seat;
    this.epoch = epoch;
    this.id = id;
    this.end = end;
    this.rounds = rounds;
    matched = end != null && seat.log().continues(end) ? end.index() : 0;
    suspicion = new FixedTimeout(seat.config().silence(), seat.now());
    overdue = seat.context().timer("batch overdue", this::askAgain);
    patience = seat.config().heartbeat().toNanos();
  }

  void beat() {
    if (!suspected && suspicion.suspects(seat.now())) {
      suspected = true;
      target = OptionalLong.empty();
      seat.report(new Suspected(id));
    }
    ask();
  }

  private void ask() {
    seat.send(id, new Ship(epoch, rounds.getAsLong(), seat.log().end(), List.of(), seat.bytes(0)));
  }

  private void askAgain() {
    ask();
    patience += patience / 2;
    await();
  }

  /** On a fast link, a lost batch should not hold up all clients until the next heartbeat. */
  private void await() {
    if (patience < seat.config().heartbeat().toNanos()) {
      overdue.restart(patience);
    }
  }

  /** Sends what it lacks, or just asks, if it has yet to confirm that round. */
  void ship(long wantedRound) {
    ReplicaLog log = seat.log();
    if (end == null || sentRound > confirmedRound || has(log.end().index(), wantedRound)) {
      return;
    }
    sentRound = rounds.getAsLong();
    sentAt = seat.now();
    await();
    if (log.continues(end)) {
      List<Entry> entries = log.after(end, seat.config().batch());
      seat.send(id, new Ship(epoch, sentRound, end, entries, seat.bytes(entries.size())));
    } else {
      Snapshot snapshot = log.snapshot();
      seat.send(id, new Copy(epoch, sentRound, snapshot, seat.bytes(snapshot.pairs().size())));
    }
  }

  void confirmed(Confirm confirm) {
    suspicion.heard(seat.now());
    suspected = false;
    confirmedRound = Math.max(confirmedRound, confirm.round());
    if (confirm.round() == sentRound) {
      patience = Math.max(3 * (seat.now() - sentAt), seat.config().heartbeat().toNanos() / 10);
    }
    if (confirmedRound >= sentRound) {
      overdue.cancel();
    }
    if (end == null || confirm.end().isAfter(end) || confirm.round() == confirmedRound) {
      end = confirm.end();
    }
    if (end.epoch() == epoch) {
      matched = Math.max(matched, end.index());
      target = OptionalLong.of(target.orElse(seat.log().end().index()));
    }
  }

  /** Does it have the log up to an index, and did it still follow in that round or a later one? */
  boolean has(long index, long round) {
    return matched >= index && confirmedRound >= round;
  }

  /** One that follows is waited for before it is in sync, or it might never catch up. */
  boolean follows() {
    return target.isPresent();
  }

  boolean hasCaughtUp() {
    return follows() && matched >= target.getAsLong();
  }

  boolean isSuspected() {
    return suspected;
  }

  long lag() {
    return seat.log().end().index() - matched;
  }

  long matched() {
    return matched;
  }

  NodeId id() {
    return id;
  }
}
