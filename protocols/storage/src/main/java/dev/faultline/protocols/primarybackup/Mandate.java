package dev.faultline.protocols.primarybackup;

import dev.faultline.protocols.primarybackup.PrimaryBackupFact.InSync;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Heartbeat;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Noted;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** What a primary has from the monitors: its roster, and its lease. */
final class Mandate {
  private final Seat seat;

  /** When the latest heartbeat was sent that each monitor noted. */
  private final SortedMap<NodeId, Long> renewed = new TreeMap<>();

  /** Who has the proposed roster. */
  private final Set<NodeId> noted = new TreeSet<>();

  private Roster proposed;
  private List<NodeId> inSync = List.of();
  private long leaseEnds;

  // The servers of both rosters, to ask for one in constant time; never iterated.
  private Set<NodeId> inSyncSet = Set.of();
  private Set<NodeId> proposedSet;

  Mandate(Seat seat, Roster first) {
    this.seat = seat;
    proposed = first;
    proposedSet = new HashSet<>(first.inSync());
    leaseEnds = seat.now();
  }

  void beat() {
    seat.tellMonitors(new Heartbeat(proposed, seat.now()));
  }

  void noted(NodeId monitor, Noted note) {
    renewed.merge(monitor, note.sent(), Math::max);
    if (renewed.size() >= seat.majority()) {
      List<Long> times = new ArrayList<>(renewed.values());
      Collections.sort(times);
      leaseEnds = times.get(times.size() - seat.majority()) + seat.config().lease().toNanos();
    }
    if (note.version() == proposed.version()
        && noted.add(monitor)
        && noted.size() == seat.majority()) {
      inSync = proposed.inSync();
      inSyncSet = proposedSet;
      seat.report(new InSync(seat.group(), proposed.epoch(), inSync));
    }
  }

  /** Has a majority noted the roster that was proposed last? */
  boolean isSettled() {
    return noted.size() >= seat.majority();
  }

  /**
   * Goes out with the next heartbeat. One change at a time: a successor finds one of two rosters.
   */
  void propose(List<NodeId> servers) {
    if (isSettled() && !servers.equals(inSync)) {
      proposed = proposed.with(servers);
      proposedSet = new HashSet<>(servers);
      noted.clear();
    }
  }

  /** By the latest roster that a majority has noted. */
  List<NodeId> inSync() {
    return inSync;
  }

  boolean isInSync(NodeId server) {
    return inSyncSet.contains(server);
  }

  /** Is it on the roster that was proposed last? */
  boolean isProposed(NodeId server) {
    return proposedSet.contains(server);
  }

  /** Could a successor find this server in sync? */
  boolean mayBeInSync(NodeId server) {
    return isInSync(server) || isProposed(server);
  }

  boolean holdsLease() {
    return seat.now() - leaseEnds < 0;
  }
}
