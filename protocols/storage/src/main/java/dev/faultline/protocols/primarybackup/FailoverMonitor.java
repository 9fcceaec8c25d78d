package dev.faultline.protocols.primarybackup;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.detector.Suspicion;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.Role;
import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Suspected;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Bid;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Grant;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Heartbeat;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Noted;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Superseded;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.ToMonitor;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.ToReplica;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Vacant;
import dev.faultline.values.NodeId;
import java.util.List;

/**
 * A monitor detects failed primaries, and stores each group's roster but no data. Monitors act as
 * Paxos acceptors, with epochs as ballots and rosters as values.
 */
final class FailoverMonitor implements Role<PrimaryBackupMessage> {
  private static final int COMPACT_EVERY = 100;

  private final Context<PrimaryBackupMessage> context;
  private final Setup setup;
  private final WriteAheadLog<List<Kept>> wal;
  private final List<GroupMonitor> groupMonitors;

  /** The durable state for one group: the highest granted epoch and the latest roster. */
  record Kept(int group, long granted, GroupConfiguration roster) {}

  record View(List<Kept> groups) {
    View {
      groups = List.copyOf(groups);
    }
  }

  FailoverMonitor(Context<PrimaryBackupMessage> context, Setup setup) {
    this.context = context;
    this.setup = setup;
    wal = new WriteAheadLog<>(context.disk());
    groupMonitors = setup.layout().groups().mapToObj(GroupMonitor::new).toList();
  }

  @Override
  public void start() throws LostWriteException {
    wal.recover(
        changed -> changed.forEach(kept -> groupMonitors.get(kept.group() - 1).kept = kept));
    // The previous incarnation may have renewed a lease just before it crashed.
    groupMonitors.forEach(GroupMonitor::resetSuspicion);
  }

  @Override
  public void receive(NodeId from, PrimaryBackupMessage message) {
    if (message instanceof ToMonitor request) {
      GroupMonitor group = groupMonitors.get(setup.layout().groupOf(from) - 1);
      switch (request) {
        case Heartbeat heartbeat -> group.onHeartbeat(from, heartbeat);
        case Bid bid -> group.grant(from, bid);
      }
    }
  }

  @Override
  public View view() {
    return new View(groupMonitors.stream().map(group -> group.kept).toList());
  }

  private final class GroupMonitor {
    private final Timer timer = context.timer("suspicion", this::suspect);
    private Suspicion suspicion = setup.config().suspicion(context.nanoTime());
    private Kept kept;
    private boolean vacant;

    /** Set in an epoch's first heartbeat interval, which is short and would skew phi accrual. */
    private boolean firstInterval;

    GroupMonitor(int group) {
      List<NodeId> members = setup.layout().members(group);
      kept = new Kept(group, 0, new GroupConfiguration(0, 0, members.getFirst(), members));
    }

    void onHeartbeat(NodeId primary, Heartbeat heartbeat) {
      GroupConfiguration roster = heartbeat.roster();
      if (setup.rules().isFenced(roster.epoch(), kept.granted())) {
        context.send(primary, new Superseded(kept.granted()));
        return;
      }
      boolean first = roster.epoch() > kept.roster().epoch();
      if (first || firstInterval) {
        suspicion = setup.config().suspicion(context.nanoTime());
      } else {
        suspicion.heard(context.nanoTime());
      }
      firstInterval = first;
      resetSuspicion();
      persist(Math.max(kept.granted(), roster.epoch()), kept.roster().orNewer(roster));
      respondWhenDurable(primary, new Noted(roster.epoch(), roster.version(), heartbeat.sent()));
    }

    void resetSuspicion() {
      vacant = false;
      timer.restart(
          Math.max(
              suspicion.deadline() - context.nanoTime(),
              setup.config().leaseAtMonitors().toNanos()));
    }

    private void suspect() {
      if (!vacant) {
        vacant = true;
        context.report(new Suspected(kept.roster().primary()));
      }
      Vacant vacancy = new Vacant(kept.granted(), kept.roster());
      setup.layout().members(kept.group()).forEach(server -> context.send(server, vacancy));
      timer.restart(setup.config().heartbeat());
    }

    void grant(NodeId candidate, Bid bid) {
      if (bid.epoch() < kept.granted()) {
        context.send(candidate, new Superseded(kept.granted()));
      } else if (vacant || bid.released() >= kept.roster().epoch()) {
        if (bid.epoch() > kept.granted()) {
          timer.restart(setup.config().promotionTimeout());
        }
        persist(bid.epoch(), kept.roster());
        respondWhenDurable(candidate, new Grant(bid.epoch(), kept.roster()));
      }
    }

    private void persist(long granted, GroupConfiguration roster) {
      Kept next = new Kept(kept.group(), granted, roster);
      if (next.equals(kept)) {
        return;
      }
      kept = next;
      if (wal.size() < COMPACT_EVERY + groupMonitors.size()) {
        wal.append(List.of(kept));
      } else {
        wal.compact(view().groups());
      }
    }

    private void respondWhenDurable(NodeId server, ToReplica answer) {
      wal.whenDurable(() -> context.send(server, answer));
    }
  }
}
