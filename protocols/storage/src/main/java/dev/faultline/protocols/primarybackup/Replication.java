package dev.faultline.protocols.primarybackup;

import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Confirm;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The backups of a primary: who is in sync, and when enough of them have a write. */
final class Replication {
  private final Seat seat;
  private final Mandate mandate;
  private final SortedMap<NodeId, Backup> backups = new TreeMap<>();
  private long round;
  private long wantedRound;

  /** Answers may rest on the log up to this index, those of earlier primaries too. */
  private long committed;

  // Each backup answers each batch, so no answer may make the primary go through all backups.
  // What follows is kept from one answer to the next; null where it has to be worked out again.

  private @Nullable Confirmations responsive;

  /** The backups that have {@link #awaited}. */
  private @Nullable Confirmations having;

  private @Nullable Progress awaited;

  /** What all backups were offered last, and those that have answered since. */
  private @Nullable Progress shipped;

  private final List<Backup> answered = new ArrayList<>();

  /** The least index that a backup which could be promoted has, and how many are there. */
  private long slowestIndex;

  private int slowest;

  /** The log up to an index, and a round of confirmations. */
  private record Progress(long index, long round) {}

  Replication(Seat seat, long epoch, Mandate mandate, Map<NodeId, Position> ends) {
    this.seat = seat;
    this.mandate = mandate;
    committed = seat.log().end().index();
    for (NodeId server : seat.members()) {
      if (!server.equals(seat.self())) {
        backups.put(server, new Backup(seat, epoch, server, ends.get(server), () -> ++round));
      }
    }
  }

  Backup backup(NodeId server) {
    return Objects.requireNonNull(backups.get(server));
  }

  /**
   * Sends heartbeats, and proposes a roster with those that have caught up and without the silent.
   */
  void beat() {
    backups.values().forEach(Backup::beat);
    List<NodeId> able =
        seat.members().stream()
            .filter(server -> mandate.mayBeInSync(server) || backup(server).hasCaughtUp())
            .toList();
    List<NodeId> next =
        seat.without(able, server -> !server.equals(seat.self()) && backup(server).isSuspected());
    // A backup that leaves may be among the few that have confirmed a write.
    if (seat.config().mode() != Mode.SEMI_SYNCHRONOUS || enoughHaveCommitted(next)) {
      mandate.propose(next);
    }
    recount();
  }

  private boolean enoughHaveCommitted(List<NodeId> roster) {
    List<NodeId> others = roster.stream().filter(server -> !server.equals(seat.self())).toList();
    int confirmed =
        (int) others.stream().filter(server -> backup(server).has(committed, 0)).count();
    return seat.rules().enoughHaveIt(confirmed, others.size(), seat.config().awaitedBackups());
  }

  /** A roster or a suspicion may have changed. */
  void recount() {
    responsive = null;
    having = null;
    slowest = 0;
  }

  void confirmed(NodeId server, Confirm confirm) {
    Backup backup = backup(server);
    boolean wasSlowest =
        slowest > 0 && backup.matched() == slowestIndex && mandate.mayBeInSync(server);
    count(backup, -1);
    backup.confirmed(confirm);
    count(backup, 1);
    slowest -= wasSlowest && backup.matched() > slowestIndex ? 1 : 0;
    answered.add(backup);
  }

  private void count(Backup backup, int times) {
    if (responsive != null) {
      responsive.count(backup, times);
    }
    if (having != null) {
      having.count(backup, times);
    }
  }

  void commit(long index) {
    committed = index;
  }

  /** The round that shows that the primary was not deposed by now. Reads need that as writes do. */
  long nextRound() {
    wantedRound = seat.config().hasLeases() ? 0 : round + 1;
    return wantedRound;
  }

  /** Sends each backup what it lacks. Unless there is more to send, only an answer changes that. */
  void ship() {
    Progress wanted = new Progress(seat.log().end().index(), wantedRound);
    for (Backup backup : wanted.equals(shipped) ? answered : backups.values()) {
      backup.ship(wantedRound);
    }
    shipped = wanted;
    answered.clear();
  }

  /** Could the primary answer, if all backups that it does not suspect confirmed? */
  boolean enoughRespond() {
    if (responsive == null) {
      responsive = confirmations(backup -> !backup.isSuspected());
    }
    return responsive.suffice();
  }

  /** May the primary give an answer that rests on the log up to an index, and on a round? */
  boolean enoughHave(long index, long inRound) {
    Progress asked = new Progress(index, inRound);
    if (having == null || !asked.equals(awaited)) {
      awaited = asked;
      having = confirmations(backup -> backup.has(index, inRound));
    }
    return having.suffice();
  }

  private Confirmations confirmations(Predicate<Backup> confirmed) {
    // An asynchronous primary waits for none.
    return new Confirmations(
        seat, mandate, seat.config().hasLeases() ? List.of() : backups.values(), confirmed);
  }

  boolean isInSync(Backup backup) {
    return mandate.isInSync(backup.id());
  }

  /** The servers in sync that have the log up to an index. */
  List<NodeId> copies(long index) {
    List<NodeId> copies = new ArrayList<>();
    for (NodeId server : mandate.inSync()) {
      if (server.equals(seat.self()) || backup(server).has(index, 0)) {
        copies.add(server);
      }
    }
    return List.copyOf(copies);
  }

  /** Of the slowest backup that could be promoted. */
  long lag() {
    if (slowest == 0) {
      findSlowest();
    }
    return slowest == 0 ? 0 : Math.max(0, seat.log().end().index() - slowestIndex);
  }

  private void findSlowest() {
    slowestIndex = Long.MAX_VALUE;
    for (Backup backup : backups.values()) {
      if (backup.matched() <= slowestIndex && mandate.mayBeInSync(backup.id())) {
        slowest = backup.matched() == slowestIndex ? slowest + 1 : 1;
        slowestIndex = backup.matched();
      }
    }
  }
}
