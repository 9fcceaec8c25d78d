package dev.faultline.protocols.coordination;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.coordination.CoordinationFact.LiveSessions;
import dev.faultline.protocols.coordination.CoordinationFact.SessionBegan;
import dev.faultline.protocols.coordination.CoordinationFact.SessionEnded;
import dev.faultline.protocols.coordination.CoordinationFact.Step;
import dev.faultline.protocols.coordination.CoordinationMessage.Notify;
import dev.faultline.protocols.coordination.CoordinationMessage.OfLog;
import dev.faultline.protocols.coordination.TreeAnswer.NotRenewed;
import dev.faultline.protocols.coordination.TreeAnswer.Opened;
import dev.faultline.protocols.coordination.TreeAnswer.Renewed;
import dev.faultline.protocols.coordination.TreeCommand.Expire;
import dev.faultline.protocols.coordination.TreeCommand.KeepAlive;
import dev.faultline.protocols.coordination.TreeCommand.TakeOffice;
import dev.faultline.protocols.logs.LogMessage;
import dev.faultline.protocols.replicated.Item;
import dev.faultline.protocols.replicated.LeaderProgram;
import dev.faultline.protocols.replicated.LogServer;
import dev.faultline.protocols.replicated.StateMachine;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;

/**
 * A server of the coordination service. The leader sends watch notifications and expires sessions.
 * A new leader does not know when sessions were last renewed, so it grants each a full lease: a
 * leader change can extend a session, but never shortens it.
 */
public final class CoordinationServer implements Node<CoordinationMessage> {
  private final Context<CoordinationMessage> context;
  private final DataTreeStateMachine machine;
  private final SessionExpiry expiry;
  private final LogServer<LogMessage> log;

  /** The random id of this leader's {@link TakeOffice} command; 0 while it is not the leader. */
  private long takeoverId;

  private boolean tracksLeases;

  CoordinationServer(
      Context<CoordinationMessage> context,
      BiFunction<StateMachine<?, ?>, LeaderProgram, LogServer<LogMessage>> logServer,
      Duration lease,
      int entries,
      CoordinationRules rules) {
    this.context = context;
    machine = new DataTreeStateMachine(entries, rules, new ChangeNotifier());
    expiry = new SessionExpiry(context, lease, this::expire);
    log = logServer.apply(new TimedMachine(), new LeaderCallbacks());
  }

  private void proposeTakeover() {
    log.propose(new TakeOffice(takeoverId));
  }

  private void expire(long session) {
    log.propose(new Expire(machine.office(), session));
  }

  private final class LeaderCallbacks implements LeaderProgram {
    @Override
    public void begin() {
      takeoverId = context.random().nextLong() | 1;
      proposeTakeover();
    }

    @Override
    public void end() {
      takeoverId = 0;
      stopTrackingLeases();
    }
  }

  /** Reports changes and sends watch notifications on the leader, which applies commands first. */
  private final class ChangeNotifier implements DataTreeMutator.Listener {
    @Override
    public void changed(Step step) {
      if (takeoverId != 0) {
        context.report(step);
      }
      if (tracksLeases && (step instanceof SessionBegan || step instanceof SessionEnded)) {
        reportSessions();
      }
    }

    @Override
    public void fired(NodeId client, long session, Notice notice) {
      if (tracksLeases) {
        context.send(client, new Notify(session, notice));
      }
    }
  }

  /** Adds this server's lease timers, which are not replicated, to the state machine. */
  private final class TimedMachine implements StateMachine<TreeCommand, TreeAnswer> {
    @Override
    public boolean isRead(TreeCommand command) {
      return machine.isRead(command);
    }

    @Override
    public TreeAnswer execute(TreeCommand command) {
      TreeAnswer answer = machine.execute(command);
      if (command instanceof TakeOffice takeover) {
        applyTakeover(takeover);
      } else if (answer instanceof Opened(long session) && tracksLeases) {
        expiry.grant(session);
      } else if (command instanceof KeepAlive heartbeat && answer instanceof Renewed) {
        return expiry.renew(heartbeat.session()) ? answer : new NotRenewed();
      }
      return answer;
    }

    @Override
    public List<Item> snapshot() {
      return machine.snapshot();
    }

    /** Stops tracking leases, because the snapshot may include another leader's takeover. */
    @Override
    public void restore(List<Item> snapshot) {
      stopTrackingLeases();
      machine.restore(snapshot);
    }
  }

  /**
   * Starts to track leases if the takeover is this server's own, and stops otherwise. If an old
   * leader's delayed takeover displaces this server, it proposes again, or no server would expire
   * sessions.
   */
  private void applyTakeover(TakeOffice takeover) {
    boolean displaced = tracksLeases;
    stopTrackingLeases();
    if (takeover.claim() == takeoverId) {
      tracksLeases = true;
      machine.sessions().forEach(expiry::grant);
      reportSessions();
    } else if (displaced) {
      context.defer(this::proposeTakeover);
    }
  }

  private void stopTrackingLeases() {
    if (tracksLeases) {
      tracksLeases = false;
      expiry.stop();
      context.report(new LiveSessions(0));
    }
  }

  private void reportSessions() {
    context.report(new LiveSessions(machine.sessions().size()));
  }

  @Override
  public void start() {
    log.start();
  }

  @Override
  public void receive(NodeId from, CoordinationMessage message) {
    switch (message) {
      case OfLog(LogMessage content) -> log.receive(from, content);
      case Notify notify -> {} // for clients
    }
  }

  /** {@code inOffice} is whether this server tracks the leases of sessions. */
  private record View(Record log, boolean inOffice, long revision, int sessions, int entries) {}

  @Override
  public Record view() {
    return new View(
        log.view(), tracksLeases, machine.revision(), machine.sessions().size(), machine.entries());
  }
}
