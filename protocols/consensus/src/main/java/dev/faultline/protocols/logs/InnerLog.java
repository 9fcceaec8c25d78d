package dev.faultline.protocols.logs;

import dev.faultline.disk.Disk;
import dev.faultline.disk.NamedDisk;
import dev.faultline.figures.LostWritesMetricCollector;
import dev.faultline.node.Context;
import dev.faultline.protocols.logs.LogMessage.OfMultiPaxos;
import dev.faultline.protocols.logs.LogMessage.OfRaft;
import dev.faultline.protocols.multipaxos.MultiPaxosClientCodec;
import dev.faultline.protocols.multipaxos.MultiPaxosConfig;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage;
import dev.faultline.protocols.multipaxos.system.MultiPaxosLostWritesCollector;
import dev.faultline.protocols.multipaxos.system.MultiPaxosProtocol;
import dev.faultline.protocols.raft.RaftClientCodec;
import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.raft.RaftMessage;
import dev.faultline.protocols.raft.RaftNode;
import dev.faultline.protocols.raft.RaftView;
import dev.faultline.protocols.raft.system.RaftLostWritesCollector;
import dev.faultline.protocols.raft.system.RaftProtocol;
import dev.faultline.protocols.replicated.LeaderProgram;
import dev.faultline.protocols.replicated.LogClient;
import dev.faultline.protocols.replicated.LogServer;
import dev.faultline.protocols.replicated.LogWire;
import dev.faultline.protocols.replicated.ReplicatedLog;
import dev.faultline.protocols.replicated.Reply;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.replicated.StateMachine;
import dev.faultline.protocols.replicated.Wire;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An embedded replicated log, for a system that can run on either Raft or Multi-Paxos. */
public final class InnerLog {
  /** The prefix of the names of its timers, cells and journals. */
  public static final String NAME = "log";

  /**
   * The largest factor by which a client's retry timeout grows. Retries at a fixed rate would keep
   * a busy leader overloaded.
   */
  private static final int BACK_OFF = 8;

  private final LogSettings settings;
  private final List<NodeId> servers;
  private final Binding<?> binding;

  private interface Requests<M> {
    M of(Session session, long sequence, Object operation);
  }

  /** The deployment and the message codec of one protocol, Raft or Multi-Paxos. */
  private record Binding<M>(
      ReplicatedLog<M> system,
      Class<M> messages,
      Function<M, LogMessage> wrap,
      Requests<M> requests,
      Wire<M> wire,
      Function<List<NodeId>, LostWritesMetricCollector> lossMeter) {
    LogServer<LogMessage> server(
        Context<LogMessage> context, StateMachine<?, ?> machine, LeaderProgram program) {
      return new Server<>(system.server(context.embed(NAME, wrap), machine, program), messages);
    }

    <O, R> LogWire<LogMessage, O, R> wireOf(Class<R> results) {
      return new LogWire<>() {
        @Override
        public LogMessage request(Session session, long sequence, O operation) {
          return wrap.apply(requests.of(session, sequence, operation));
        }

        @Override
        public @Nullable Reply reply(LogMessage message) {
          return wire.reply(messages.cast(message.content()));
        }

        @Override
        public R result(Object carried) {
          return results.cast(carried);
        }
      };
    }
  }

  private record Server<M>(LogServer<M> server, Class<M> messages)
      implements LogServer<LogMessage> {
    @Override
    public void start() {
      server.start();
    }

    @Override
    public void receive(NodeId from, LogMessage message) {
      server.receive(from, messages.cast(message.content()));
    }

    @Override
    public boolean propose(Object operation) {
      return server.propose(operation);
    }

    @Override
    public Record view() {
      return server.view();
    }
  }

  /** Creates a log that is replicated on these servers; there must be at least one. */
  public InnerLog(LogKind kind, LogSettings settings, List<NodeId> servers) {
    this.settings = settings;
    this.servers = List.copyOf(servers);
    this.binding =
        switch (kind) {
          case RAFT -> raft(settings.raft(), servers);
          case MULTI_PAXOS -> multiPaxos(settings.multiPaxos(), servers);
        };
  }

  /** Creates a Raft log with a variant of {@link LogSettings#raft}. */
  public InnerLog(LogSettings settings, RaftConfig config, List<NodeId> servers) {
    this.settings = settings;
    this.servers = List.copyOf(servers);
    this.binding = raft(config, servers);
  }

  private static Binding<RaftMessage> raft(RaftConfig config, List<NodeId> servers) {
    return new Binding<>(
        new RaftProtocol().deploy(config, servers, Optional.empty()),
        RaftMessage.class,
        OfRaft::new,
        RaftMessage.ClientRequest::new,
        new RaftClientCodec(config),
        RaftLostWritesCollector::new);
  }

  private static Binding<MultiPaxosMessage> multiPaxos(
      MultiPaxosConfig config, List<NodeId> servers) {
    return new Binding<>(
        new MultiPaxosProtocol().deploy(config, servers, Optional.empty()),
        MultiPaxosMessage.class,
        OfMultiPaxos::new,
        MultiPaxosMessage.ClientRequest::new,
        new MultiPaxosClientCodec(config),
        MultiPaxosLostWritesCollector::new);
  }

  /**
   * Returns the log's own deployment: its invariants, fault budget, timeouts and recovery bound.
   */
  public ReplicatedLog<?> system() {
    return binding.system();
  }

  /**
   * Creates a meter of the acknowledged writes that the log loses in one run.
   *
   * @param otherStores the nodes of the system that acknowledge writes of their own
   */
  public LostWritesMetricCollector lostWritesMeter(List<NodeId> otherStores) {
    return binding.lossMeter().apply(otherStores);
  }

  /** Formats the part of a server's disk that the embedded log uses. */
  public void format(NodeId server, Disk whole) {
    system().format(server, new NamedDisk(NAME, whole));
  }

  /** Creates the log server for a new incarnation; see {@link ReplicatedLog#server}. */
  public LogServer<LogMessage> server(
      Context<LogMessage> context, StateMachine<?, ?> machine, LeaderProgram program) {
    return binding.server(context, machine, program);
  }

  /** Like {@link #server} for a Raft log, but the context has to apply {@link #NAME} itself. */
  @SuppressWarnings("unchecked") // The cast of the result checks that the log is Raft's.
  public RaftNode raftServer(
      Context<RaftMessage> context, StateMachine<?, ?> machine, LeaderProgram program) {
    return (RaftNode) ((ReplicatedLog<RaftMessage>) system()).server(context, machine, program);
  }

  /** Makes a follower of a Raft log campaign without waiting for its election timeout. */
  public static void campaign(LogServer<LogMessage> server, NodeId self) {
    campaignMessage((RaftView) server.view(), self)
        .ifPresent(message -> server.receive(self, new OfRaft(message)));
  }

  /** Returns the message that makes a follower campaign; empty if it is not a member. */
  public static Optional<RaftMessage> campaignMessage(RaftView view, NodeId self) {
    return view.members()
        .member(self)
        .map(member -> new RaftMessage.TimeoutNow(view.term(), member.disk()));
  }

  /** Asks the leader of a Raft log to hand over. It sends the outcome to itself, and ignores it. */
  public static void transferLeadership(LogServer<LogMessage> server, NodeId self, NodeId to) {
    server.receive(self, new OfRaft(new RaftMessage.TransferLead(0, to)));
  }

  /**
   * Creates a client of the log. Its session never expires, so each operation either completes or
   * stays pending.
   */
  public <O, R> LogClient<LogMessage, O, R> client(Context<LogMessage> context, Class<R> results) {
    return new LogClient<>(
        context,
        servers,
        binding.<O, R>wireOf(results),
        new DurationRange(settings.clientRetry(), settings.clientRetry().multipliedBy(BACK_OFF)),
        settings.heartbeat(),
        false);
  }
}
