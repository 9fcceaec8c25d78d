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
import dev.faultline.protocols.primarybackup.WriteOrderFact.Stored;
import dev.faultline.service.KvOperation;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The primary role for one epoch. It executes requests immediately, and delays each response until
 * the replication mode allows it.
 */
final class Primary {
  private final ServerContext node;
  private final long epoch;
  private final List<NodeId> consulted;
  private final PrimaryLease lease;
  private final Replication replication;
  private final Deque<PendingResponse> pending = new ArrayDeque<>();
  private Phase phase = Phase.ELECTED;
  private long durableIndex;
  private long failbackAt;
  private long lag = -1;
  private boolean active;

  private enum Phase {
    /** The monitors have not yet acknowledged the primary's first roster. */
    ELECTED,
    SERVING,
    /** The primary accepts no requests, so that the preferred server can catch up for failback. */
    DRAINING,
    STEPPED_DOWN
  }

  /** A response that waits until backups have the log up to an index and have confirmed a round. */
  private record PendingResponse(
      long index, long round, List<ExecutedWrite> writes, NodeId to, PrimaryBackupMessage answer) {}

  /** An executed write; {@code fresh} is false if the request was a duplicate. */
  private record ExecutedWrite(
      WriteId id, Position position, boolean fresh, Optional<Stored> change) {}

  Primary(ServerContext node, GroupConfiguration roster, SortedMap<NodeId, Position> ends) {
    this.node = node;
    epoch = roster.epoch();
    consulted = List.copyOf(ends.keySet());
    lease = new PrimaryLease(node, roster);
    replication = new Replication(node, epoch, lease, ends);
  }

  long epoch() {
    return epoch;
  }

  boolean hasStartedServing() {
    return phase != Phase.ELECTED;
  }

  void tick() {
    if (hasStartedServing()) {
      replication.heartbeat();
      considerFailback();
      advance();
    }
    lease.heartbeat();
  }

  void noted(NodeId monitor, Noted note) {
    lease.noted(monitor, note);
    replication.invalidateCounts();
    if (phase == Phase.ELECTED
        && lease.isRosterCommitted()
        && (lease.holdsLease() || !node.config().hasLeases())) {
      startServing();
    }
    advance();
  }

  /** Starts serving, with a no-op that makes this log newer than any that it must replace. */
  private void startServing() {
    phase = Phase.SERVING;
    node.report(new Promoted(node.group(), epoch, node.log().end(), consulted));
    if (node.group() == 1) {
      node.report(new PrimaryBackupFact.Leads(epoch));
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
    ReplicaData data = node.log().data();
    if (command.isRead()) {
      enqueueResponse(List.of(), client, request.answer(data.read(command.operation().key())));
    } else if (!data.isSuperseded(command.id())) {
      ExecutedWrite done = execute(command);
      enqueueResponse(List.of(done), client, request.answer(data.result(command.id())));
    }
  }

  void accept(NodeId standIn, Deliver deliver) {
    if (canAnswer()) {
      List<ExecutedWrite> done = deliver.writes().stream().map(this::execute).toList();
      enqueueResponse(done, standIn, new Delivered(done.stream().map(ExecutedWrite::id).toList()));
    }
  }

  private boolean canAnswer() {
    return phase == Phase.SERVING && replication.enoughRespond();
  }

  private ExecutedWrite execute(Command write) {
    boolean fresh = node.rules().executes(node.log().data().hasExecuted(write.id()));
    Optional<Stored> change = fresh ? changeBy(write) : Optional.empty();
    if (fresh) {
      append(Optional.of(write));
    }
    return new ExecutedWrite(write.id(), node.log().data().position(write.id()), fresh, change);
  }

  /** Describes what a write is about to store, if there can be hints that overwrite it. */
  private Optional<Stored> changeBy(Command write) {
    KvOperation operation = write.operation();
    if (node.config().whenUnreachable() != PrimaryBackupConfig.Unreachable.DIVERGE
        || (operation instanceof KvOperation.CompareAndSet swap
            && !node.log().data().read(swap.key()).value().equals(Optional.of(swap.expected())))) {
      return Optional.empty();
    }
    return Optional.of(
        new Stored(write.id(), operation.key(), !(operation instanceof KvOperation.Append)));
  }

  private void append(Optional<Command> write) {
    node.log().append(new Entry(new Position(epoch, node.log().end().index() + 1), write));
  }

  private void enqueueResponse(List<ExecutedWrite> writes, NodeId to, PrimaryBackupMessage answer) {
    long index = node.log().end().index();
    pending.add(new PendingResponse(index, replication.nextRound(), writes, to, answer));
    advance();
    if (index > durableIndex) {
      node.log()
          .whenDurable(() -> {
            durableIndex = Math.max(durableIndex, index);
            advance();
          });
    }
  }

  private void advance() {
    if (phase == Phase.SERVING || phase == Phase.DRAINING) {
      replication.ship();
      reportGauges(replication.lag(), canAnswer());
      while (!pending.isEmpty() && isSafe(pending.getFirst())) {
        respond(pending.removeFirst());
      }
    }
  }

  private boolean isSafe(PendingResponse answer) {
    return durableIndex >= answer.index() && replication.enoughHave(answer.index(), answer.round());
  }

  private void respond(PendingResponse answer) {
    replication.commit(answer.index());
    for (ExecutedWrite write : answer.writes()) {
      if (write.fresh()) {
        node.report(new Executed(write.id(), write.position()));
      }
      write.change().ifPresent(node.context()::report);
      node.report(
          new Acknowledged(
              write.id(), epoch, write.position(), replication.copies(answer.index())));
    }
    node.send(answer.to(), answer.answer());
  }

  private void reportGauges(long lagNow, boolean activeNow) {
    if (lag != lagNow) {
      lag = lagNow;
      node.report(new Lag(node.group(), lag));
    }
    if (active != activeNow) {
      active = activeNow;
      node.report(new ActiveGroups(active ? 1 : 0));
    }
  }

  private void considerFailback() {
    if (!node.config().failback().enabled() || node.self().equals(node.members().getFirst())) {
      return;
    }
    if (!lease.isInSync(preferred().id()) || !preferred().hasCaughtUp()) {
      phase = Phase.SERVING;
      postponeFailback();
    } else if (node.now() - failbackAt >= 0) {
      phase = Phase.DRAINING;
    }
  }

  private void postponeFailback() {
    failbackAt = node.now() + node.config().failback().after().toNanos();
  }

  private BackupProgress preferred() {
    return replication.backup(node.members().getFirst());
  }

  /** Returns whether a failback is due and would lose no writes. */
  boolean isDrained() {
    return phase == Phase.DRAINING && preferred().lag() == 0 && pending.isEmpty();
  }

  void stepDown() {
    if (hasStartedServing()) {
      node.report(new SteppedDown(node.group(), epoch));
      reportGauges(0, false);
    }
    phase = Phase.STEPPED_DOWN;
  }
}
