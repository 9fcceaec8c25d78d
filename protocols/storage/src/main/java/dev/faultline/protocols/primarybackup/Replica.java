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

/** A server that stores its group's data: a backup, or in some epochs the primary. */
final class Replica implements Role<PrimaryBackupMessage> {
  private final ServerContext node;
  private final ReplicaLog log;
  private final Election election;
  private final HintedHandoff hints;
  private final Timer heartbeat;
  private @Nullable Primary primary;
  private @Nullable Position reportedEnd;

  record View(String role, int group, long epoch, Position end, int hints) {}

  Replica(Context<PrimaryBackupMessage> context, Setup setup) {
    log = new ReplicaLog(context.disk(), setup.config().logLength());
    node = new ServerContext(context, setup, setup.layout().groupOf(context.self()), log);
    election = new Election(node, this::becomePrimary);
    hints = new HintedHandoff(node);
    heartbeat = context.timer("heartbeat", () -> tick(node.config().heartbeat()));
  }

  @Override
  public void start() throws LostWriteException {
    log.recover();
    hints.recover();
    tick(firstDelay());
    if (log.epoch() == 0 && node.self().equals(node.members().getFirst())) {
      election.campaign(0, Optional.empty());
    }
  }

  private Duration firstDelay() {
    return TimerPhase.firstDelay(node.context(), node.config().heartbeat());
  }

  private void tick(Duration untilNext) {
    heartbeat.restart(untilNext);
    asPrimary(Primary::tick);
    election.tick();
    hints.tick();
    if (!log.end().equals(reportedEnd)) {
      reportedEnd = log.end();
      node.report(new Holds(node.group(), reportedEnd, log.data().digest()));
    }
  }

  @Override
  public void receive(NodeId from, PrimaryBackupMessage message) {
    if (message instanceof ToReplica toReplica) {
      handle(from, toReplica);
    }
  }

  private void handle(NodeId from, ToReplica message) {
    switch (message) {
      case Request request when request.standIn() -> hints.serve(from, request);
      case Request request -> asPrimary(it -> it.serve(from, request));
      case Deliver deliver -> asPrimary(it -> it.accept(from, deliver));
      case Delivered delivered -> hints.delivered(from, delivered);
      case Ship ship -> follow(from, ship.epoch(), ship.round(), () -> append(ship));
      case Copy copy -> follow(from, copy.epoch(), copy.round(), () -> install(copy.snapshot()));
      case Confirm confirm -> asPrimaryOf(confirm.epoch(), it -> it.confirmed(from, confirm));
      case Noted note -> asPrimaryOf(note.epoch(), it -> it.noted(from, note));
      case Vacant vacancy -> {
        if (primary == null) {
          election.onVacancy(from, vacancy);
        }
      }
      case Grant grant -> election.granted(from, grant);
      case Fence(long epoch) -> {
        if (acceptEpoch(from, epoch)) {
          respondWhenDurable(from, new Stopped(epoch, log.end()));
        }
      }
      case Stopped stopped -> election.stopped(from, stopped);
      case Superseded(long epoch) -> superseded(epoch);
      case HandOver(long epoch) -> {
        observeEpoch(epoch);
        if (primary == null) {
          election.onHandOver(from, epoch);
        }
      }
    }
  }

  private void follow(NodeId from, long epoch, long round, Runnable write) {
    if (acceptEpoch(from, epoch) && primary == null) {
      write.run();
      respondWhenDurable(from, new Confirm(epoch, round, log.end()));
    }
  }

  private void append(Ship ship) {
    if (ship.after().equals(log.end())) {
      ship.entries().forEach(log::append);
    }
  }

  /** Installs a snapshot. A deposed primary rejoins this way, and loses its unreplicated writes. */
  private void install(Snapshot snapshot) {
    if (snapshot.end().isAfter(log.end())) {
      node.report(new Rewound(log.end(), snapshot.end()));
      log.install(snapshot);
    }
  }

  /** Adopts the sender's epoch and returns true, or rejects it because a later one exists. */
  private boolean acceptEpoch(NodeId from, long epoch) {
    if (node.rules().isFenced(epoch, log.epoch())) {
      node.send(from, new Superseded(log.epoch()));
      return false;
    }
    observeEpoch(epoch);
    log.advanceEpoch(epoch);
    return true;
  }

  private void respondWhenDurable(NodeId to, ToReplica answer) {
    log.whenDurable(() -> node.send(to, answer));
  }

  private void observeEpoch(long epoch) {
    election.observeEpoch(epoch);
    if (primary != null && node.rules().isFenced(primary.epoch(), epoch)) {
      primary.stepDown();
      primary = null;
    }
  }

  /**
   * Steps down for a later epoch. A deposed primary becomes a candidate at once, in case that epoch
   * has no primary; otherwise monitors ignore the bid. One that never served does not, or two
   * servers could depose each other forever.
   */
  private void superseded(long epoch) {
    Primary before = primary != null && primary.hasStartedServing() ? primary : null;
    observeEpoch(epoch);
    if (before != null && primary == null) {
      election.campaign(before.epoch(), Optional.empty());
    }
  }

  private void becomePrimary(GroupConfiguration roster, SortedMap<NodeId, Position> ends) {
    primary = new Primary(node, roster, ends);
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
      node.send(node.members().getFirst(), new HandOver(primary.epoch()));
      primary = null;
    }
  }

  @Override
  public View view() {
    String role = primary != null ? "primary" : election.isCandidate() ? "candidate" : "backup";
    return new View(role, node.group(), log.epoch(), log.end(), hints.size());
  }
}
