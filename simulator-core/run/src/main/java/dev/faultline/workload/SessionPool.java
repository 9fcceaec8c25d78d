package dev.faultline.workload;

import dev.faultline.history.Outcome;
import dev.faultline.node.ConnectionListener;
import dev.faultline.node.Context;
import dev.faultline.node.ExternalResourceOwner;
import dev.faultline.node.MultiSessionNode;
import dev.faultline.node.Node;
import dev.faultline.node.Shutdown;
import dev.faultline.node.Termination;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.trace.Level;
import dev.faultline.values.Capacity;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A pool of sessions that lets one client have many operations open although the protocol's client
 * handles one at a time, like a connection pool. Each session is an instance of the protocol's
 * client with its own address, because servers deduplicate by address. The first session has the
 * name of the machine. Another is opened when all are busy, and lasts until the machine crashes.
 *
 * @param <M> the protocol's messages
 */
public final class SessionPool<M>
    implements Client<M, Object, Object>, MultiSessionNode<M>, ExternalResourceOwner {
  /** The maximum number of sessions per client; further operations wait. */
  public static final int LIMIT = 1_000;

  /** The name of the gauge that {@link PoolSize} reports. */
  public static final String LEVEL = "sessionsPerClient";

  private final Context<M> context;
  private final Function<Context<M>, Client<M, ?, ?>> programs;
  private final LongSupplier now;
  private final List<Session<M>> sessions = new ArrayList<>();

  private final Map<NodeId, Session<M>> byName = new LinkedHashMap<>();

  /** Reports that a client opened another session; the run's gauge shows the largest pool. */
  public record PoolSize(long value) implements Level {
    @Override
    public String level() {
      return LEVEL;
    }

    @Override
    public boolean isOpinion() {
      return true;
    }

    @Override
    public String describe() {
      return "opened session " + value;
    }
  }

  private static final class Session<M> {
    private final NodeId name;
    private final Client<M, Object, Object> client;

    /** The virtual deadline of this session's open operation; in the past if it is idle. */
    private long busyUntil;

    private long invocations;

    Session(NodeId name, Client<M, Object, Object> client) {
      this.name = name;
      this.client = client;
    }

    void invoke(Invocation operation, Consumer<Outcome<Object>> done) {
      long invocation = ++invocations;
      operation.passTo(
          name,
          client,
          outcome -> {
            if (invocation == invocations) {
              busyUntil = 0;
            }
            done.accept(outcome);
          });
    }
  }

  /**
   * Creates the session pool of one client.
   *
   * @param context the context of the client's machine
   * @param programs creates the protocol's client for each session
   * @param now supplies virtual time, so that the workload's timeouts do not drift with the
   *     machine's clock
   */
  public SessionPool(
      Context<M> context, Function<Context<M>, Client<M, ?, ?>> programs, LongSupplier now) {
    this.context = context;
    this.programs = programs;
    this.now = now;
    add(context);
  }

  /** Returns the workload with its open operations capped at the pool's session limit. */
  public static WorkloadSettings limit(WorkloadSettings load) {
    if (load.open().isUnlimited() && load.isClosedLoop()) {
      return load; // It keeps one operation open.
    }
    return load.open().most() > LIMIT ? load.withOpen(new Capacity(LIMIT)) : load;
  }

  /** Returns the number of sessions, including the first. */
  public int size() {
    return sessions.size();
  }

  @SuppressWarnings("unchecked") // The workload draws the operations of the client's service.
  private Session<M> add(Context<M> own) {
    Session<M> session = new Session<>(own.self(), (Client<M, Object, Object>) programs.apply(own));
    sessions.add(session);
    byName.put(own.self(), session);
    return session;
  }

  @Override
  public void start() {
    sessions.getFirst().client.start();
  }

  @Override
  public void invoke(Object operation, Consumer<Outcome<Object>> done) {
    throw new UnsupportedOperationException(
        "an operation on a session pool must be invoked with a timeout");
  }

  @Override
  public void invoke(Object operation, long timeoutNanos, Consumer<Outcome<Object>> done) {
    invoke(operation, timeoutNanos, new OperationLabels(), done);
  }

  @Override
  public void invoke(
      Object operation, long timeoutNanos, OperationLabels labels, Consumer<Outcome<Object>> done) {
    invoke(new Invocation(operation, timeoutNanos, labels, null), done);
  }

  /** Starts an operation on the first idle session, so a light load uses few, warm sessions. */
  void invoke(Invocation operation, Consumer<Outcome<Object>> done) {
    long time = now.getAsLong();
    for (Session<M> session : sessions) {
      if (session.busyUntil <= time) {
        session.busyUntil = time + operation.timeoutNanos();
        session.invoke(operation, done);
        return;
      }
    }
    operation.startSession();
    Session<M> opened =
        add(MultiSessionNode.context(context, context.self().session(sessions.size() + 1)));
    opened.busyUntil = time + operation.timeoutNanos();
    context.report(new PoolSize(sessions.size()));
    opened.client.start();
    // Work deferred by start() runs first, as it would on a separate machine.
    context.defer(() -> opened.invoke(operation, done));
  }

  @Override
  public void receive(NodeId from, M message) {
    sessions.getFirst().client.receive(from, message);
  }

  @Override
  public void receive(NodeId session, NodeId from, M message) {
    Session<M> receiver = byName.get(session);
    if (receiver != null) {
      receiver.client.receive(from, message);
    }
  }

  @Override
  public List<NodeId> sessions() {
    return List.copyOf(byName.keySet());
  }

  @Override
  public @Nullable Node<M> session(NodeId address) {
    Session<M> session = byName.get(address);
    return session == null ? null : session.client;
  }

  @Override
  public boolean listens() {
    return sessions.getFirst().client instanceof ConnectionListener;
  }

  /** Stops every session; the machine exits as soon as one of them does. */
  @Override
  public void stop(Shutdown shutdown) {
    sessions.forEach(session -> session.client.stop(shutdown));
  }

  @Override
  public void terminated(Termination how) {
    sessions.forEach(session -> session.client.terminated(how));
  }

  /** Returns only the first session's state, because a trace takes a snapshot after every event. */
  @Override
  public Record view() {
    return sessions.getFirst().client.view();
  }

  @Override
  public void release() {
    for (Session<M> session : sessions) {
      if (session.client instanceof ExternalResourceOwner client) {
        client.release();
      }
    }
  }
}
