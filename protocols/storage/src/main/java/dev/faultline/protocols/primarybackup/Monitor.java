package dev.faultline.protocols.primarybackup;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.node.TimerPhase;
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
 * Watches the primaries, and keeps for each group who is in sync. It holds no data. Monitors are
 * the acceptors of Paxos, with epochs for ballots and rosters for values.
 */
final class Monitor implements Role<PrimaryBackupMessage> {
  private static final int CHANGES_KEPT = 100;

  private final Context<PrimaryBackupMessage> context;
  private final Setup setup;
  private final WriteAheadLog<List<Kept>> wal;
  private final List<Watch> watches;

  /** What is on the disk about a group. */
  record Kept(int group, long granted, Roster roster) {}

  record View(List<Kept> groups) {
    View {
      groups = List.copyOf(groups);
    }
  }

  Monitor(Context<PrimaryBackupMessage> context, Setup setup) {
    this.context = context;
    this.setup = setup;
    wal = new WriteAheadLog<>(context.disk());
    watches = setup.layout().groups().mapToObj(Watch::new).toList();
  }

  @Override
  public void start() throws LostWriteException {
    wal.recover(changed -> changed.forEach(kept -> watches.get(kept.group() - 1).kept = kept));
    // An earlier life may have renewed a lease a moment ago.
    watches.forEach(Watch::trust);
  }

  @Override
  public void receive(NodeId from, PrimaryBackupMessage message) {
    if (message instanceof ToMonitor request) {
      Watch watch = watches.get(setup.layout().groupOf(from) - 1);
      switch (request) {
        case Heartbeat heartbeat -> watch.note(from, heartbeat);
        case Bid bid -> watch.grant(from, bid);
      }
    }
  }

  @Override
  public View view() {
    return new View(watches.stream().map(watch -> watch.kept).toList());
  }

  /** Its part in one group. */
  private final class Watch {
    private final Timer alarm = context.timer("suspicion", this::suspect);
    private Suspicion suspicion = setup.config().suspicion(context.nanoTime());
    private Kept kept;
    private boolean vacant;

    /** The first interval of an epoch is shorter than the others, and would mislead phi accrual. */
    private boolean opening;

    Watch(int group) {
      List<NodeId> members = setup.layout().members(group);
      kept = new Kept(group, 0, new Roster(0, 0, members.getFirst(), members));
    }

    void note(NodeId primary, Heartbeat heartbeat) {
      Roster roster = heartbeat.roster();
      if (setup.rules().isFenced(roster.epoch(), kept.granted())) {
        context.send(primary, new Superseded(kept.granted()));
        return;
      }
      boolean first = roster.epoch() > kept.roster().epoch();
      if (first || opening) {
        suspicion = setup.config().suspicion(context.nanoTime());
      } else {
        suspicion.heard(context.nanoTime());
      }
      opening = first && TimerPhase.isDrawn(context);
      trust();
      keep(Math.max(kept.granted(), roster.epoch()), kept.roster().orNewer(roster));
      answer(primary, new Noted(roster.epoch(), roster.version(), heartbeat.sent()));
    }

    void trust() {
      vacant = false;
      alarm.restart(
          Math.max(
              suspicion.deadline() - context.nanoTime(),
              setup.config().leaseAtMonitors().toNanos()));
    }

    private void suspect() {
      if (!vacant) {
        vacant = true;
        context.report(new Suspected(kept.roster().primary()));
      }
      Vacant call = new Vacant(kept.granted(), kept.roster());
      setup.layout().members(kept.group()).forEach(server -> context.send(server, call));
      alarm.restart(setup.config().heartbeat());
    }

    void grant(NodeId candidate, Bid bid) {
      if (bid.epoch() < kept.granted()) {
        context.send(candidate, new Superseded(kept.granted()));
      } else if (vacant || bid.released() >= kept.roster().epoch()) {
        if (bid.epoch() > kept.granted()) {
          alarm.restart(setup.config().patience());
        }
        keep(bid.epoch(), kept.roster());
        answer(candidate, new Grant(bid.epoch(), kept.roster()));
      }
    }

    private void keep(long granted, Roster roster) {
      Kept next = new Kept(kept.group(), granted, roster);
      if (next.equals(kept)) {
        return;
      }
      kept = next;
      if (wal.size() < CHANGES_KEPT + watches.size()) {
        wal.append(List.of(kept));
      } else {
        wal.startAfresh(view().groups());
      }
    }

    private void answer(NodeId server, ToReplica answer) {
      wal.whenDurable(() -> context.send(server, answer));
    }
  }
}
