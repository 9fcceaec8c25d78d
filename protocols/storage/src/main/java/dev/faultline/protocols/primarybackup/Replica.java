package dev.faultline.protocols.primarybackup;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.node.TimerPhase;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.Role;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Holds;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Rewound;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Confirm;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Copy;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Deliver;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Delivered;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Fence;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Grant;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.HandOver;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Noted;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Request;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Ship;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Stopped;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Superseded;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.ToReplica;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Vacant;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A server that keeps the data of its group: a backup, and for some epochs the primary. */
final class Replica implements Role<PrimaryBackupMessage> {
  private final Seat seat;
  private final ReplicaLog log;
  private final Election election;
  private final StandIn standIn;
  private final Timer heartbeat;
  private @Nullable Primary primary;
  private @Nullable Position told;

  record View(String role, int group, long epoch, Position end, int hints) {}

  Replica(Context<PrimaryBackupMessage> context, Setup setup) {
    log = new ReplicaLog(context.disk(), setup.config().logLength());
    seat = new Seat(context, setup, setup.layout().groupOf(context.self()), log);
    election = new Election(seat, this::lead);
    standIn = new StandIn(seat);
    heartbeat = context.timer("heartbeat", () -> tick(seat.config().heartbeat()));
  }

  @Override
  public void start() throws LostWriteException {
    log.recover();
    standIn.recover();
    tick(firstDelay());
    if (log.epoch() == 0 && seat.self().equals(seat.members().getFirst())) {
      election.stand(0, Optional.empty());
    }
  }

  private Duration firstDelay() {
    return TimerPhase.firstDelay(seat.context(), seat.config().heartbeat());
  }

  private void tick(Duration untilNext) {
    heartbeat.restart(untilNext);
    asPrimary(Primary::tick);
    election.tick();
    standIn.tick();
    if (!log.end().equals(told)) {
      told = log.end();
      seat.report(new Holds(seat.group(), told, log.data().digest()));
    }
  }

  @Override
  public void receive(NodeId from, PrimaryBackupMessage message) {
    if (message instanceof ToReplica mine) {
      handle(from, mine);
    }
  }

  private void handle(NodeId from, ToReplica message) {
    switch (message) {
      case Request request when request.standIn() -> standIn.serve(from, request);
      case Request request -> asPrimary(it -> it.serve(from, request));
      case Deliver deliver -> asPrimary(it -> it.accept(from, deliver));
      case Delivered delivered -> standIn.delivered(from, delivered);
      case Ship ship -> follow(from, ship.epoch(), ship.round(), () -> append(ship));
      case Copy copy -> follow(from, copy.epoch(), copy.round(), () -> install(copy.snapshot()));
      case Confirm confirm -> asPrimaryOf(confirm.epoch(), it -> it.confirmed(from, confirm));
      case Noted note -> asPrimaryOf(note.epoch(), it -> it.noted(from, note));
      case Vacant call -> {
        if (primary == null) {
          election.called(from, call);
        }
      }
      case Grant grant -> election.granted(from, grant);
      case Fence(long epoch) -> {
        if (admits(from, epoch)) {
          answer(from, new Stopped(epoch, log.end()));
        }
      }
      case Stopped stopped -> election.stopped(from, stopped);
      case Superseded(long epoch) -> superseded(epoch);
      case HandOver(long epoch) -> {
        heardOf(epoch);
        if (primary == null) {
          election.handedOver(from, epoch);
        }
      }
    }
  }

  private void follow(NodeId from, long epoch, long round, Runnable write) {
    if (admits(from, epoch) && primary == null) {
      write.run();
      answer(from, new Confirm(epoch, round, log.end()));
    }
  }

  private void append(Ship ship) {
    if (ship.after().equals(log.end())) {
      ship.entries().forEach(log::append);
    }
  }

  /** This is also how a deposed primary rejoins: what only it had is gone. */
  private void install(Snapshot snapshot) {
    if (snapshot.end().isAfter(log.end())) {
      seat.report(new Rewound(log.end(), snapshot.end()));
      log.install(snapshot);
    }
  }

  /** Enters the sender's epoch, or tells it of a later one. */
  private boolean admits(NodeId from, long epoch) {
    if (seat.rules().isFenced(epoch, log.epoch())) {
      seat.send(from, new Superseded(log.epoch()));
      return false;
    }
    heardOf(epoch);
    log.enter(epoch);
    return true;
  }

  private void answer(NodeId to, ToReplica answer) {
    log.whenDurable(() -> seat.send(to, answer));
  }

  private void heardOf(long epoch) {
    election.heardOf(epoch);
    if (primary != null && seat.rules().isFenced(primary.epoch(), epoch)) {
      primary.stepDown();
      primary = null;
    }
  }

  /**
   * The later epoch may have come to nothing. If it has a primary, monitors ignore the new bid. One
   * that never took office waits to be called, or two would outbid each other for ever.
   */
  private void superseded(long epoch) {
    Primary before = primary != null && primary.tookOffice() ? primary : null;
    heardOf(epoch);
    if (before != null && primary == null) {
      election.stand(before.epoch(), Optional.empty());
    }
  }

  private void lead(Roster roster, SortedMap<NodeId, Position> ends) {
    primary = new Primary(seat, roster, ends);
    primary.tick();
    heartbeat.restart(firstDelay());
  }

  private void asPrimaryOf(long epoch, Consumer<Primary> action) {
    if (primary != null && primary.epoch() == epoch) {
      asPrimary(action);
    }
  }

  private void asPrimary(Consumer<Primary> action) {
    if (primary == null) {
      return;
    }
    action.accept(primary);
    if (primary.isDrained()) {
      primary.stepDown();
      seat.send(seat.members().getFirst(), new HandOver(primary.epoch()));
      primary = null;
    }
  }

  @Override
  public View view() {
    String role = primary != null ? "primary" : election.isStanding() ? "candidate" : "backup";
    return new View(role, seat.group(), log.epoch(), log.end(), standIn.size());
  }
}
