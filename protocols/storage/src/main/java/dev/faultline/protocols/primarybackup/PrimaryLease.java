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

/** A primary's lease and roster (its in-sync set), as acknowledged by the monitors. */
final class PrimaryLease {
  private final ServerContext node;

  /** For each monitor, the send time of the latest heartbeat that it has acknowledged. */
  private final SortedMap<NodeId, Long> renewed = new TreeMap<>();

  /** The monitors that have acknowledged the proposed roster. */
  private final Set<NodeId> proposalAcks = new TreeSet<>();

  private GroupConfiguration proposed;
  private List<NodeId> inSync = List.of();
  private long leaseEnds;

  // The servers of both rosters as sets, for constant-time lookup; never iterated.
  private Set<NodeId> inSyncSet = Set.of();
  private Set<NodeId> proposedSet;

  PrimaryLease(ServerContext node, GroupConfiguration first) {
    this.node = node;
    proposed = first;
    proposedSet = new HashSet<>(first.inSync());
    leaseEnds = node.now();
  }

  void heartbeat() {
    node.sendToMonitors(new Heartbeat(proposed, node.now()));
  }

  void noted(NodeId monitor, Noted note) {
    renewed.merge(monitor, note.sent(), Math::max);
    if (renewed.size() >= node.monitorMajority()) {
      List<Long> times = new ArrayList<>(renewed.values());
      Collections.sort(times);
      leaseEnds =
          times.get(times.size() - node.monitorMajority()) + node.config().lease().toNanos();
    }
    if (note.version() == proposed.version()
        && proposalAcks.add(monitor)
        && proposalAcks.size() == node.monitorMajority()) {
      inSync = proposed.inSync();
      inSyncSet = proposedSet;
      node.report(new InSync(node.group(), proposed.epoch(), inSync));
    }
  }

  /** Returns whether a majority has acknowledged the most recently proposed roster. */
  boolean isRosterCommitted() {
    return proposalAcks.size() >= node.monitorMajority();
  }

  /** Proposes a roster in the next heartbeat. Only one change is pending at a time. */
  void propose(List<NodeId> servers) {
    if (isRosterCommitted() && !servers.equals(inSync)) {
      proposed = proposed.with(servers);
      proposedSet = new HashSet<>(servers);
      proposalAcks.clear();
    }
  }

  /** Returns the in-sync servers of the latest roster that a majority has acknowledged. */
  List<NodeId> inSync() {
    return inSync;
  }

  boolean isInSync(NodeId server) {
    return inSyncSet.contains(server);
  }

  boolean isProposed(NodeId server) {
    return proposedSet.contains(server);
  }

  /** Returns whether a server is on either of the two rosters that a successor could find. */
  boolean mayBeInSync(NodeId server) {
    return isInSync(server) || isProposed(server);
  }

  boolean holdsLease() {
    return node.now() - leaseEnds < 0;
  }
}
