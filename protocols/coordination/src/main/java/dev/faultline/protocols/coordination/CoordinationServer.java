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
 * A server of the coordination service. While it leads the log it sends notices, and ends sessions
 * that are silent. It cannot know when its predecessor heard of them last, so all begin with a
 * whole lease: a change of leader makes sessions last longer, and never shorter.
 */
public final class CoordinationServer implements Node<CoordinationMessage> {
  private final Context<CoordinationMessage> context;
  private final TreeMachine machine;
  private final Timekeeper timekeeper;
  private final LogServer<LogMessage> log;

  /** With which this server, which leads, asked for office; 0 while it does not lead. */
  private long claim;

  private boolean inOffice;

  /**
   * @param logServer makes this server's part of the log
   */
  CoordinationServer(
      Context<CoordinationMessage> context,
      BiFunction<StateMachine<?, ?>, LeaderProgram, LogServer<LogMessage>> logServer,
      Duration lease,
      int entries,
      CoordinationRules rules) {
    this.context = context;
    machine = new TreeMachine(entries, rules, new Herald());
    timekeeper = new Timekeeper(context, lease, this::expire);
    log = logServer.apply(new TimedMachine(), new Program());
  }

  private void askForOffice() {
    log.propose(new TakeOffice(claim));
  }

  private void expire(long session) {
    log.propose(new Expire(machine.office(), session));
  }

  private final class Program implements LeaderProgram {
    @Override
    public void begin() {
      claim = context.random().nextLong() | 1;
      askForOffice();
    }

    @Override
    public void end() {
      claim = 0;
      leaveOffice();
    }
  }

  /** Whoever executes a command first is a leader, so followers have nothing new to tell. */
  private final class Herald implements Changes.Listener {
    @Override
    public void stepped(Step step) {
      if (claim != 0) {
        context.report(step);
      }
      if (inOffice && (step instanceof SessionBegan || step instanceof SessionEnded)) {
        reportSessions();
      }
    }

    @Override
    public void fired(NodeId client, long session, Notice notice) {
      if (inOffice) {
        context.send(client, new Notify(session, notice));
      }
    }
  }

  /** The replicated state, and this server's clock beside it, which changes no state. */
  private final class TimedMachine implements StateMachine<TreeCommand, TreeAnswer> {
    @Override
    public boolean isRead(TreeCommand command) {
      return machine.isRead(command);
    }

    @Override
    public TreeAnswer execute(TreeCommand command) {
      TreeAnswer answer = machine.execute(command);
      if (command instanceof TakeOffice taken) {
        changeOffice(taken);
      } else if (answer instanceof Opened(long session) && inOffice) {
        timekeeper.grant(session);
      } else if (command instanceof KeepAlive heartbeat && answer instanceof Renewed) {
        return timekeeper.renew(heartbeat.session()) ? answer : new NotRenewed();
      }
      return answer;
    }

    @Override
    public List<Item> snapshot() {
      return machine.snapshot();
    }

    /** Somebody else may have taken office in what the snapshot stands for. */
    @Override
    public void restore(List<Item> snapshot) {
      leaveOffice();
      machine.restore(snapshot);
    }
  }

  /**
   * A leader whose office goes to a predecessor's late claim asks again, or no session would end.
   */
  private void changeOffice(TakeOffice taken) {
    boolean ousted = inOffice;
    leaveOffice();
    if (taken.claim() == claim) {
      inOffice = true;
      machine.sessions().forEach(timekeeper::grant);
      reportSessions();
    } else if (ousted) {
      context.defer(this::askForOffice);
    }
  }

  private void leaveOffice() {
    if (inOffice) {
      inOffice = false;
      timekeeper.stop();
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

  /**
   * @param log as its protocol shows it
   * @param inOffice does it keep the time of sessions?
   */
  private record View(Record log, boolean inOffice, long revision, int sessions, int entries) {}

  @Override
  public Record view() {
    return new View(
        log.view(), inOffice, machine.revision(), machine.sessions().size(), machine.entries());
  }
}
