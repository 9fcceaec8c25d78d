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

/** Replicates a primary's log, and tracks which backups are in sync and have each write. */
final class Replication {
  private final ServerContext node;
  private final PrimaryLease lease;
  private final SortedMap<NodeId, BackupProgress> backups = new TreeMap<>();
  private long round;
  private long wantedRound;

  /** The commit index: responses of this or earlier primaries may depend on the log up to here. */
  private long committed;

  // Every backup responds to every batch, so handling a response must not scan all backups. The
  // fields below are therefore cached between responses; null means that one must be recomputed.

  private @Nullable BackupAckCounter responsive;

  /** Counts the backups that have reached {@link #awaited}. */
  private @Nullable BackupAckCounter replicated;

  private @Nullable Progress awaited;

  /** The log index and round that were last sent to all backups. */
  private @Nullable Progress shipped;

  private final List<BackupProgress> respondedSinceShipped = new ArrayList<>();

  /** The lowest match index of any promotable backup, and the number of backups at it. */
  private long slowestIndex;

  private int slowestCount;

  private record Progress(long index, long round) {}

  Replication(ServerContext node, long epoch, PrimaryLease lease, Map<NodeId, Position> ends) {
    this.node = node;
    this.lease = lease;
    committed = node.log().end().index();
    for (NodeId server : node.members()) {
      if (!server.equals(node.self())) {
        backups.put(
            server, new BackupProgress(node, epoch, server, ends.get(server), () -> ++round));
      }
    }
  }

  BackupProgress backup(NodeId server) {
    return Objects.requireNonNull(backups.get(server));
  }

  /** Probes all backups, and proposes a roster with the caught-up ones and without suspects. */
  void heartbeat() {
    backups.values().forEach(BackupProgress::heartbeat);
    List<NodeId> eligible =
        node.members().stream()
            .filter(server -> lease.mayBeInSync(server) || backup(server).hasCaughtUp())
            .toList();
    List<NodeId> next =
        node.shrinkInSync(
            eligible, server -> !server.equals(node.self()) && backup(server).isSuspected());
    // A backup that leaves may be among the few that have confirmed a write.
    if (node.config().mode() != Mode.SEMI_SYNCHRONOUS || enoughHaveCommitted(next)) {
      lease.propose(next);
    }
    invalidateCounts();
  }

  private boolean enoughHaveCommitted(List<NodeId> roster) {
    List<NodeId> others = roster.stream().filter(server -> !server.equals(node.self())).toList();
    int confirmed =
        (int) others.stream().filter(server -> backup(server).has(committed, 0)).count();
    return node.rules().enoughHaveIt(confirmed, others.size(), node.config().awaitedBackups());
  }

  /** Invalidates the cached counts after a roster or a suspicion may have changed. */
  void invalidateCounts() {
    responsive = null;
    replicated = null;
    slowestCount = 0;
  }

  void confirmed(NodeId server, Confirm confirm) {
    BackupProgress backup = backup(server);
    boolean wasSlowest =
        slowestCount > 0 && backup.matched() == slowestIndex && lease.mayBeInSync(server);
    count(backup, -1);
    backup.confirmed(confirm);
    count(backup, 1);
    slowestCount -= wasSlowest && backup.matched() > slowestIndex ? 1 : 0;
    respondedSinceShipped.add(backup);
  }

  private void count(BackupProgress backup, int weight) {
    if (responsive != null) {
      responsive.count(backup, weight);
    }
    if (replicated != null) {
      replicated.count(backup, weight);
    }
  }

  void commit(long index) {
    committed = index;
  }

  /**
   * Returns the confirmation round that a response to a read or write must wait for. Backups that
   * confirm it prove that this server is still the primary. With leases, no round is needed and the
   * result is 0.
   */
  long nextRound() {
    wantedRound = node.config().hasLeases() ? 0 : round + 1;
    return wantedRound;
  }

  /** Sends missing entries: to all backups if there are new ones, else to recent responders. */
  void ship() {
    Progress wanted = new Progress(node.log().end().index(), wantedRound);
    for (BackupProgress backup :
        wanted.equals(shipped) ? respondedSinceShipped : backups.values()) {
      backup.ship(wantedRound);
    }
    shipped = wanted;
    respondedSinceShipped.clear();
  }

  /** Returns whether the primary could respond if all unsuspected backups acknowledged. */
  boolean enoughRespond() {
    if (responsive == null) {
      responsive = confirmations(backup -> !backup.isSuspected());
    }
    return responsive.areSufficient();
  }

  /** Returns whether enough backups have the log up to an index and have confirmed a round. */
  boolean enoughHave(long index, long inRound) {
    Progress asked = new Progress(index, inRound);
    if (replicated == null || !asked.equals(awaited)) {
      awaited = asked;
      replicated = confirmations(backup -> backup.has(index, inRound));
    }
    return replicated.areSufficient();
  }

  private BackupAckCounter confirmations(Predicate<BackupProgress> confirmed) {
    // An asynchronous primary waits for no backup.
    return new BackupAckCounter(
        node, lease, node.config().hasLeases() ? List.of() : backups.values(), confirmed);
  }

  /** Returns the in-sync servers that have the log up to an index. */
  List<NodeId> copies(long index) {
    List<NodeId> copies = new ArrayList<>();
    for (NodeId server : lease.inSync()) {
      if (server.equals(node.self()) || backup(server).has(index, 0)) {
        copies.add(server);
      }
    }
    return List.copyOf(copies);
  }

  /** Returns the lag, in entries, of the slowest backup that could be promoted. */
  long lag() {
    if (slowestCount == 0) {
      findSlowest();
    }
    return slowestCount == 0 ? 0 : Math.max(0, node.log().end().index() - slowestIndex);
  }

  private void findSlowest() {
    slowestIndex = Long.MAX_VALUE;
    for (BackupProgress backup : backups.values()) {
      if (backup.matched() <= slowestIndex && lease.mayBeInSync(backup.id())) {
        slowestCount = backup.matched() == slowestIndex ? slowestCount + 1 : 1;
        slowestIndex = backup.matched();
      }
    }
  }
}
