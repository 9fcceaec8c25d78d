package dev.faultline.node;

import dev.faultline.disk.Disk;
import dev.faultline.engine.Engine;
import dev.faultline.engine.Prefetchable;
import dev.faultline.engine.Receiver;
import dev.faultline.network.Envelope;
import dev.faultline.network.Topology;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Level;
import dev.faultline.trace.Lied;
import dev.faultline.trace.Recorder;
import dev.faultline.trace.TypeName;
import dev.faultline.values.NodeId;
import dev.faultline.work.Jobs;
import dev.faultline.work.SimulatedWorkers;
import dev.faultline.work.WorkerSettings;
import dev.faultline.work.Workers;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The {@link Context} of one incarnation of a node; unusable once that incarnation has ended. */
final class NodeIncarnationContext<M> implements Context<M>, Prefetchable {
  private static final TypeName LATE_SEND = TypeName.of(Lied.LATE_SEND);

  private final Machine<M> machine;
  private final World world;
  private final List<NodeTimer> timers = new ArrayList<>(4);

  /** Created lazily, as few programs have any. */
  private @Nullable List<NodeTimer> workTimers;

  /** The actions that the current handler deferred; created lazily, as few programs defer any. */
  private @Nullable Deque<Runnable> deferred;

  private @Nullable SimulatedWorkers<?> workers;

  /** Null unless the node is a client with one operation at a time in each session. */
  private final @Nullable RetrySuppressor retries;

  NodeIncarnationContext(Machine<M> machine, World world) {
    this.machine = machine;
    this.world = world;
    this.retries = machine.stopsRetries() ? new RetrySuppressor() : null;
  }

  @Nullable RetrySuppressor retries() {
    return retries;
  }

  /** Returns a context as the incarnation that it is; an embedded one is rejected. */
  static <M> NodeIncarnationContext<M> of(Context<M> context) {
    if (context instanceof NodeIncarnationContext<M> incarnation) {
      return incarnation;
    }
    throw new UnsupportedContextException(
        "expected the context that the simulator passed to the node, got a wrapper around it");
  }

  World world() {
    return world;
  }

  Machine<M> machine() {
    return machine;
  }

  @Override
  public NodeId self() {
    return machine.id();
  }

  @Override
  public Topology topology() {
    return world.network().topology();
  }

  @Override
  public long nanoTime() {
    countRead(NodeActivityKind.MONOTONIC_CLOCK_READ);
    return machine.clock().nanoTime();
  }

  @Override
  public InstantSource clock() {
    return () -> {
      countRead(NodeActivityKind.WALL_CLOCK_READ);
      return machine.clock().instant();
    };
  }

  /** Counts only reads by handlers, because those of state snapshots depend on tracing. */
  private void countRead(NodeActivityKind clock) {
    if (world.acting() != null) {
      machine.count(clock);
    }
  }

  @Override
  public void send(NodeId to, M message) {
    requireSendable(to, message);
    SendInterceptor interceptor = world.interceptor();
    SendInterceptor.Replacement replacement =
        interceptor == null ? null : interceptor.intercept(machine.id(), to, message);
    if (replacement == null) {
      transmit(to, message);
    } else {
      sendInstead(to, replacement);
    }
  }

  private void sendInstead(NodeId to, SendInterceptor.Replacement replacement) {
    Runnable send = () -> replacement.messages().forEach(message -> transmit(to, message));
    if (replacement.delayNanos() == 0) {
      send.run();
      return;
    }
    Receiver due =
        event -> {
          if (machine.isAlive(this)) {
            machine.call(event, EventKind.TIMER, LATE_SEND, null, send);
          }
        };
    Engine engine = world.engine();
    engine.schedule(engine.now() + replacement.delayNanos(), due).cause = machine.currentEvent();
  }

  private void transmit(NodeId to, Object message) {
    if (retries != null && retries.discards(machine.id(), message)) {
      return;
    }
    announce(machine.id(), to, message);
    world.network().send(machine, to, message);
  }

  /** Sends a message on behalf of an additional session. */
  void sendAs(NodeId session, NodeId to, M message) {
    requireSendable(to, message);
    if (retries != null && retries.discards(session, message)) {
      return;
    }
    announce(session, to, message);
    world.network().sendAs(machine, session, to, message);
  }

  private void announce(NodeId from, NodeId to, Object message) {
    Recorder recorder = world.recorder();
    if (recorder.isWatching() && recorder.watches(Envelope.typeOf(message))) {
      recorder.sent(from, to, Envelope.open(message));
    }
    Recorder.MessageListener triggers = recorder.messageListener();
    if (triggers != null) {
      triggers.on(message, true, machine.id());
    }
  }

  private void requireSendable(NodeId to, M message) {
    requireAlive();
    Objects.requireNonNull(to, "the receiver of a message must not be null");
    Objects.requireNonNull(message, "the message must not be null");
  }

  @Override
  public Timer timer(String name, Runnable action) {
    return addTimer(timers, name, action, null);
  }

  @Override
  public Timer workTimer(String name, Runnable action) {
    if (workTimers == null) {
      workTimers = new ArrayList<>();
    }
    return addTimer(workTimers, name, action, new RemainingWork(machine));
  }

  private Timer addTimer(
      List<NodeTimer> all, String name, Runnable action, @Nullable RemainingWork work) {
    requireAlive();
    Objects.requireNonNull(action, "the action of a timer must not be null");
    NodeTimer timer = new NodeTimer(this, machine, world, name, action, work);
    all.add(timer);
    return timer;
  }

  @Override
  public boolean drawInjectedError() {
    double rate = machine.injectedErrorRate();
    boolean fails = rate > 0 && random().nextDouble() < rate;
    if (fails) {
      machine.count(NodeActivityKind.INJECTED_ERROR);
    }
    return fails;
  }

  @Override
  public void defer(Runnable action) {
    requireAlive();
    Objects.requireNonNull(action, "the deferred action must not be null");
    if (!machine.id().equals(world.acting())) {
      Context.super.defer(action); // No handler of this node is running.
      return;
    }
    if (deferred == null) {
      deferred = new ArrayDeque<>();
    }
    deferred.add(action);
  }

  /** Runs what the handler has deferred. */
  void finishHandler() {
    if (deferred != null) {
      for (Runnable next = deferred.poll(); next != null; next = deferred.poll()) {
        next.run();
      }
    }
    if (retries != null) {
      retries.endHandler();
    }
  }

  @Override
  public RandomGenerator random() {
    return world.handler().random();
  }

  @Override
  public Disk disk() {
    requireAlive();
    return machine.disk();
  }

  @Override
  public <J> Workers<J> workers(WorkerSettings settings, Jobs<J> jobs) {
    requireAlive();
    if (workers != null) {
      throw new IllegalStateException(machine.id() + " has already created its worker pool");
    }
    SimulatedWorkers<J> made =
        new SimulatedWorkers<>(
            machine, world.engine(), settings, jobs, machine.meter(), this::requireAlive);
    workers = made;
    return made;
  }

  @Override
  public void report(Fact fact) {
    reportAs(machine.id(), fact);
  }

  /** Reports a fact on behalf of the node or one of its additional sessions. */
  void reportAs(NodeId reporter, Fact fact) {
    requireAlive();
    Objects.requireNonNull(fact, "the reported fact must not be null");
    if (fact instanceof Level level) {
      Objects.requireNonNull(level.level(), "the name of a gauge must not be null");
      Objects.requireNonNull(level.comparedAs(), "the comparison name of a gauge must not be null");
    }
    world.recorder().report(reporter, fact);
  }

  @Override
  public <N> Context<N> embed(Function<N, M> wrap) {
    return new EmbeddedProtocolContext<>(this, wrap);
  }

  @Override
  public int prefetch() {
    return Prefetchable.touch(machine) + Prefetchable.touch(deferred);
  }

  void rearmTimers() {
    timers.forEach(NodeTimer::rearm);
  }

  void speedChanged() {
    if (workers != null) {
      workers.paceChanged();
    }
    if (workTimers != null) {
      workTimers.forEach(NodeTimer::rearm);
    }
  }

  long backlogNanos() {
    return workers == null ? 0 : workers.backlogNanos();
  }

  long jobsWaiting() {
    return workers == null ? 0 : workers.waiting();
  }

  long jobsBegun() {
    return workers == null ? 0 : workers.begun();
  }

  void end() {
    timers.forEach(NodeTimer::cancel);
    if (workTimers != null) {
      workTimers.forEach(NodeTimer::cancel);
    }
    if (workers != null) {
      workers.crash();
    }
  }

  /** Throws unless this is the current incarnation and the caller is on the simulation thread. */
  void requireAlive() {
    world.thread().require(machine.id());
    if (!machine.isAlive(this)) {
      throw new IllegalStateException(
          "an earlier incarnation of " + machine.id() + " used its context after it crashed");
    }
  }
}
