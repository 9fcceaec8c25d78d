package dev.faultline.protocols.primarybackup;

import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Acknowledged;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.ActiveGroups;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Executed;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Lag;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Promoted;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.SteppedDown;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Confirm;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Deliver;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Delivered;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Noted;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Request;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A server in one epoch of its own. It executes at once, and holds the answer back until the mode
 * allows it.
 */
final class Primary {
  private final Seat seat;
  private final long epoch;
  private final List<NodeId> consulted;
  private final Mandate mandate;
  private final Replication replication;
  private final Deque<Held> held = new ArrayDeque<>();
  private Phase phase = Phase.ELECTED;
  private long durable;
  private long failbackAt;
  private long lag = -1;
  private boolean active;

  private enum Phase {
    /** The monitors have yet to note its first roster. */
    ELECTED,
    SERVING,
    /** It takes no requests, so that the preferred server gets all of its log. */
    DRAINING,
    OVER
  }

  /** An answer that rests on the log up to an index, and on a round of confirmations. */
  private record Held(
      long index, long round, List<Done> writes, NodeId to, PrimaryBackupMessage answer) {}

  /** A write that took effect: just now if {@code fresh}, or else before. */
  private record Done(WriteId id, Position position, boolean fresh) {}

  Primary(Seat seat, Roster roster, SortedMap<NodeId, Position> ends) {
    this.seat = seat;
    epoch = roster.epoch();
    consulted = List.copyOf(ends.keySet());
    mandate = new Mandate(seat, roster);
    replication = new Replication(seat, epoch, mandate, ends);
  }

  long epoch() {
    return epoch;
  }

  boolean tookOffice() {
    return phase != Phase.ELECTED;
  }

  void tick() {
    if (tookOffice()) {
      replication.beat();
      considerFailback();
      advance();
    }
    mandate.beat();
  }

  void noted(NodeId monitor, Noted note) {
    mandate.noted(monitor, note);
    replication.recount();
    if (phase == Phase.ELECTED
        && mandate.isSettled()
        && (mandate.holdsLease() || !seat.config().hasLeases())) {
      takeOffice();
    }
    advance();
  }

  /** Its first entry makes its log later than all that it may have to replace. */
  private void takeOffice() {
    phase = Phase.SERVING;
    seat.report(new Promoted(seat.group(), epoch, seat.log().end(), consulted));
    if (seat.group() == 1) {
      seat.report(new PrimaryBackupFact.Leads(epoch));
    }
    postponeFailback();
    append(Optional.empty());
  }

  void confirmed(NodeId backup, Confirm confirm) {
    replication.confirmed(backup, confirm);
    advance();
  }

  void serve(NodeId client, Request request) {
    if (!canAnswer()) {
      return;
    }
    Command command = request.command();
    Data data = seat.log().data();
    if (command.isRead()) {
      hold(List.of(), client, request.answer(data.read(command.operation().key())));
    } else if (!data.isOvertaken(command.id())) {
      Done done = execute(command);
      hold(List.of(done), client, request.answer(data.result(command.id())));
    }
  }

  void accept(NodeId standIn, Deliver deliver) {
    if (canAnswer()) {
      List<Done> done = deliver.writes().stream().map(this::execute).toList();
      hold(done, standIn, new Delivered(done.stream().map(Done::id).toList()));
    }
  }

  private boolean canAnswer() {
    return phase == Phase.SERVING && replication.enoughRespond();
  }

  private Done execute(Command write) {
    boolean fresh = seat.rules().executes(seat.log().data().hasExecuted(write.id()));
    if (fresh) {
      append(Optional.of(write));
    }
    return new Done(write.id(), seat.log().data().position(write.id()), fresh);
  }

  private void append(Optional<Command> write) {
    seat.log().append(new Entry(new Position(epoch, seat.log().end().index() + 1), write));
  }

  private void hold(List<Done> writes, NodeId to, PrimaryBackupMessage answer) {
    long index = seat.log().end().index();
    held.add(new Held(index, replication.nextRound(), writes, to, answer));
    advance();
    if (index > durable) {
      seat.log()
          .whenDurable(() -> {
            durable = Math.max(durable, index);
            advance();
          });
    }
  }

  private void advance() {
    if (phase == Phase.SERVING || phase == Phase.DRAINING) {
      replication.ship();
      tell(replication.lag(), canAnswer());
      while (!held.isEmpty() && isSafe(held.getFirst())) {
        release(held.removeFirst());
      }
    }
  }

  private boolean isSafe(Held answer) {
    return durable >= answer.index() && replication.enoughHave(answer.index(), answer.round());
  }

  private void release(Held answer) {
    replication.commit(answer.index());
    for (Done write : answer.writes()) {
      if (write.fresh()) {
        seat.report(new Executed(write.id(), write.position()));
      }
      seat.report(
          new Acknowledged(
              write.id(), epoch, write.position(), replication.copies(answer.index())));
    }
    seat.send(answer.to(), answer.answer());
  }

  private void tell(long lagNow, boolean activeNow) {
    if (lag != lagNow) {
      lag = lagNow;
      seat.report(new Lag(seat.group(), lag));
    }
    if (active != activeNow) {
      active = activeNow;
      seat.report(new ActiveGroups(active ? 1 : 0));
    }
  }

  private void considerFailback() {
    if (!seat.config().failback().enabled() || seat.self().equals(seat.members().getFirst())) {
      return;
    }
    if (!replication.isInSync(preferred()) || !preferred().hasCaughtUp()) {
      phase = Phase.SERVING;
      postponeFailback();
    } else if (seat.now() - failbackAt >= 0) {
      phase = Phase.DRAINING;
    }
  }

  private void postponeFailback() {
    failbackAt = seat.now() + seat.config().failback().after().toNanos();
  }

  private Backup preferred() {
    return replication.backup(seat.members().getFirst());
  }

  /** Is it time to fail back, and would nothing be lost? */
  boolean isDrained() {
    return phase == Phase.DRAINING && preferred().lag() == 0 && held.isEmpty();
  }

  void stepDown() {
    if (tookOffice()) {
      seat.report(new SteppedDown(seat.group(), epoch));
      tell(0, false);
    }
    phase = Phase.OVER;
  }
}
