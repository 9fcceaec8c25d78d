package dev.faultline.protocols.sharded.log;

import dev.faultline.disk.Disk;
import dev.faultline.disk.NamedDisk;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kit.ForwardingContext;
import dev.faultline.protocols.logs.InnerLog;
import dev.faultline.protocols.raft.RaftMessage;
import dev.faultline.protocols.raft.RaftNode;
import dev.faultline.protocols.raft.RaftView;
import dev.faultline.protocols.replicated.LeaderProgram;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.replicated.StateMachine;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * A Raft server whose only client is the node that hosts it.
 *
 * @param <O> the operations of its state machine
 * @param <R> their results
 */
public final class EmbeddedRaftLog<O, R> {
  /** Intercepts the messages, timers and facts of a log. */
  public interface Host {
    void send(NodeId to, RaftMessage message);

    Timer timer(String name, Runnable action);

    void report(Fact fact);
  }

  private final NodeId self;
  private final RaftNode server;
  private final Session session;
  private final Map<Long, Callbacks<R>> pending = new HashMap<>();
  private long sequence;

  private record Callbacks<R>(Consumer<R> done, Runnable refused) {}

  /** Creates the server; call it from a handler. */
  public EmbeddedRaftLog(
      Context<?> node,
      Disk disk,
      Host host,
      InnerLog log,
      StateMachine<O, R> machine,
      LeaderProgram program) {
    this.self = node.self();
    this.session = new Session(self, node.random().nextLong());
    this.server = log.raftServer(new LogContext(node, disk, host), machine, program);
  }

  public void start() {
    server.start();
  }

  public void receive(NodeId from, RaftMessage message) {
    server.receive(from, message);
  }

  /**
   * Commits a write, or executes a linearizable read.
   *
   * @param refused runs if this server is not the leader, or no longer; a write may still commit
   */
  public void submit(O operation, Consumer<R> done, Runnable refused) {
    pending.put(++sequence, new Callbacks<>(done, refused));
    receive(self, new RaftMessage.ClientRequest(session, sequence, operation));
  }

  boolean hasPending() {
    return !pending.isEmpty();
  }

  void campaign() {
    InnerLog.campaignMessage(view(), self).ifPresent(message -> receive(self, message));
  }

  void transferLeadership(NodeId to) {
    receive(self, new RaftMessage.TransferLead(++sequence, to));
  }

  public RaftView view() {
    return server.view();
  }

  RaftNode server() {
    return server;
  }

  @SuppressWarnings("unchecked") // An answer carries a result of the state machine.
  private void complete(RaftMessage.Reply reply) {
    Callbacks<R> callbacks = Objects.requireNonNull(pending.remove(reply.sequence()));
    if (reply instanceof RaftMessage.Answer answer) {
      callbacks.done().accept((R) answer.result());
    } else {
      callbacks.refused().run();
    }
  }

  private final class LogContext extends ForwardingContext<RaftMessage> {
    private final Disk disk;
    private final Host host;

    LogContext(Context<?> node, Disk disk, Host host) {
      super(node);
      this.disk = new NamedDisk(InnerLog.NAME, disk);
      this.host = host;
    }

    @Override
    public void send(NodeId to, RaftMessage message) {
      if (!to.equals(self())) {
        host.send(to, message);
      } else if (message instanceof RaftMessage.Reply reply) {
        defer(() -> complete(reply)); // Raft is not reentrant.
      }
    }

    @Override
    public Timer timer(String name, Runnable action) {
      return host.timer(InnerLog.NAME + "/" + name, action);
    }

    @Override
    public Disk disk() {
      return disk;
    }

    @Override
    public void report(Fact fact) {
      host.report(fact);
    }
  }
}
