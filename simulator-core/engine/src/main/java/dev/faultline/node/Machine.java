package dev.faultline.node;

import dev.faultline.clock.NodeClock;
import dev.faultline.disk.Disk;
import dev.faultline.disk.DiskHost;
import dev.faultline.disk.SimulatedDisk;
import dev.faultline.engine.Event;
import dev.faultline.engine.Prefetchable;
import dev.faultline.engine.Receiver;
import dev.faultline.flow.FlowHost;
import dev.faultline.network.Addresses;
import dev.faultline.network.Endpoint;
import dev.faultline.network.HandshakeMessage;
import dev.faultline.random.Decision;
import dev.faultline.random.Distribution;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.KernelHandlerNames;
import dev.faultline.trace.NodeLogListener;
import dev.faultline.trace.Recorder;
import dev.faultline.trace.TraceListener;
import dev.faultline.trace.TypeName;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import dev.faultline.work.ContainerCpu;
import dev.faultline.work.LoadMeter;
import dev.faultline.work.ServerLoad;
import dev.faultline.work.WorkHost;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The simulated machine that hosts a node. It starts and ends incarnations, decides when {@link
 * HandlerRunner} may run a handler, and owns the inbox, the clock and the disk.
 *
 * @param <M> the messages of its node's protocol
 */
public final class Machine<M> implements Endpoint, Prefetchable, DiskHost, WorkHost, FlowHost {
  private static final TypeName START = TypeName.of("start");
  private static final TypeName WORK = TypeName.of("work");
  private static final TypeName STOP = TypeName.of(KernelHandlerNames.STOP);
  private static final Receiver NO_OP = event -> {};

  private final World world;
  private final NodeId id;
  private final long key;
  private final int index;
  private Function<Context<M>, ? extends Node<M>> program;
  private @Nullable Function<Context<M>, ? extends Node<M>> upgrade;
  private final ProcessingSpeed speed;
  private final NodeClock clock;

  /** Created lazily, like inbox and meter, so that thousands of machines fit in the CPU cache. */
  private @Nullable SimulatedDisk disk;

  private @Nullable MachineWorkQueue inbox;

  private @Nullable LoadMeter meter;

  /** The containers that run on this machine, if it is a host. */
  private @Nullable HostedContainers<M> containers;

  /** The container that this machine is, if it runs on a host. */
  private @Nullable SimulatedContainer<M> container;

  /** The host of that container, which every message and every reading of a clock needs. */
  private @Nullable Machine<M> host;

  private @Nullable NodeIncarnationContext<M> current;
  private @Nullable Node<M> node;
  private long incarnations;
  private long startedAt;
  private int crashes;
  private boolean startsAtResume;
  private boolean awaitsFirstMessage;
  private boolean isRefusing;
  private boolean stopsRetries;
  private @Nullable GracefulShutdown stopping;
  private boolean isFree;
  private int pauses;

  /** The shares of the active {@code errors} faults; null until the first. */
  private @Nullable List<Share> errorFaults;

  private double errorRate;

  /** Null until a fault asks for a count. */
  private @Nullable NodeActivityCounts activity;

  /**
   * Creates the machine of one node.
   *
   * @param index its position among the machines of the run; not part of the key of any random draw
   * @param program creates the program of a new incarnation
   * @param serviceTime the time to serve one message; empty for none
   */
  public Machine(
      World world,
      NodeId id,
      int index,
      Function<Context<M>, ? extends Node<M>> program,
      Optional<Distribution> serviceTime) {
    this.world = world;
    this.id = id;
    this.key = id.key();
    this.index = index;
    this.program = program;
    this.speed = new ProcessingSpeed(serviceTime.map(Distribution::sampler).orElse(null));
    this.clock = world.clock().clock(id, world.engine(), world.choices());
  }

  // Lifecycle.

  /**
   * Starts a new incarnation unless one is running; on a paused machine, when the pause ends. A
   * container is only started by its host.
   */
  public void start(long cause) {
    if (container == null && !awaitsFirstMessage) {
      boot(cause);
    }
    if (containers != null) {
      containers.startRequested();
    }
  }

  /** Keeps the machine down until its first message arrives. */
  public void awaitFirstMessage() {
    awaitsFirstMessage = true;
  }

  @Override
  public boolean startOnDemand(long cause) {
    if (awaitsFirstMessage) {
      awaitsFirstMessage = false;
      boot(cause);
    }
    return isUp();
  }

  /** Cancels a start that waits for the end of a pause; returns false if none does. */
  boolean cancelStart() {
    boolean wasPending = startsAtResume;
    startsAtResume = false;
    return wasPending;
  }

  void boot(long cause) {
    if (current != null) {
      return;
    }
    if (isPaused()) {
      startsAtResume = true;
      count(NodeActivityKind.QUEUED_HANDLER);
      return;
    }
    incarnations++;
    isRefusing = false;
    startedAt = world.engine().now();
    clock.startLife(world.choices().bits(Decision.CLOCK, id.key(), incarnations, 2) >>> 16);
    NodeIncarnationContext<M> started = new NodeIncarnationContext<>(this, world);
    current = started;
    updateIsFree();
    world.changed(this);
    HandlerRunner.begin(this, EventKind.START, null, 0, START, null, cause, 0);
    try {
      node = Objects.requireNonNull(program.apply(started), "the node factory returned null");
      node.start();
      started.finishHandler();
    } catch (Throwable thrown) { // Anything thrown here comes from protocol code.
      HandlerRunner.fail(this, "start", thrown);
    }
    HandlerRunner.end(this);
  }

  /** Simulates a power loss: volatile state is lost, and peers get no resets or refusals. */
  public void crash() {
    if (current == null && disk != null) {
      // The page cache of a volume outlives its process.
      disk.crash();
    }
    isRefusing = false;
    terminate(Termination.CRASH);
  }

  /** Ends the process at once. Nothing happens when the machine is down. */
  public void kill() {
    endProcess(Termination.KILL);
  }

  /** Sends a running node one stop signal, and kills the node if it outlasts the grace period. */
  public void stop(long graceNanos) {
    startsAtResume = false;
    Node<M> running = node;
    if (running == null || stopping != null) {
      return;
    }
    GracefulShutdown exit = new GracefulShutdown(this, world.engine(), graceNanos);
    stopping = exit;
    long cause = world.recorder().current();
    Receiver signal =
        event -> {
          if (node == running) {
            call(event, EventKind.TIMER, STOP, null, () -> running.stop(exit));
          }
        };
    world.engine().schedule(world.engine().now(), signal).cause = cause;
  }

  /** Kills the node if it has been asked to stop and is still running. */
  public void endGrace() {
    if (stopping != null) {
      stopping.end(Termination.KILL);
    }
  }

  void endProcess(Termination how) {
    if (current != null) {
      world.network().closing(this);
      isRefusing = true;
    }
    terminate(how);
  }

  private void terminate(Termination how) {
    startsAtResume = false;
    if (containers != null) {
      containers.hostEnded(how);
    }
    NodeIncarnationContext<M> ended = current;
    Node<M> program = node;
    if (ended == null) {
      return;
    }
    current = null;
    node = null;
    stopping = null;
    crashes++;
    ended.end();
    world.changed(this);
    int unhandled = inbox == null ? 0 : inbox.clear();
    updateIsFree();
    int lostWrites = disk == null ? 0 : how == Termination.CRASH ? disk.crash() : disk.writeBack();
    Recorder recorder = world.recorder();
    TraceListener tape = recorder.tape();
    if (tape != null && recorder.current() == 0) {
      tape.stoppedAfter(recorder.events(), world.engine().now(), id, unhandled, lostWrites);
    } else if (tape != null) {
      tape.stopped(recorder.events(), world.engine().now(), id, unhandled, lostWrites);
    }
    if (tape instanceof NodeLogListener logs) {
      logs.terminated(recorder.events(), world.engine().now(), id, how.describe(lostWrites));
    }
    world.hooks().stopped(id);
    if (container != null) {
      container.processEnded();
    }
    try {
      if (program != null) {
        program.terminated(how);
      }
    } catch (Throwable thrown) { // Anything thrown here comes from protocol code.
      world.hooks().threw(id, "terminated", thrown);
    }
  }

  /** Erases the disk; the machine must be down. */
  public void wipe() {
    if (current != null) {
      throw new IllegalStateException("cannot erase the disk of " + id + " while it is up");
    }
    if (disk != null) {
      disk.wipe();
    }
    world.hooks().wiped(id);
  }

  /** Sets the program that the machine runs after an {@link #upgrade}. */
  public void offerUpgrade(Function<Context<M>, ? extends Node<M>> next) {
    upgrade = next;
  }

  /** Switches to the upgraded program, starting with the next incarnation. */
  public void upgrade() {
    program = requireUpgrade();
  }

  /** Returns the upgraded program, or throws {@link IllegalArgumentException} if there is none. */
  public Function<Context<M>, ? extends Node<M>> requireUpgrade() {
    if (upgrade == null) {
      throw new IllegalArgumentException(
          "no upgrade is configured for " + id + " (system.upgrade)");
    }
    return upgrade;
  }

  /** Writes the disk's initial content before the first start; it is durable without a sync. */
  public void format(Consumer<Disk> formatter) {
    formatter.accept(new DiskDuringFormatting(this::disk));
    if (disk != null) {
      disk.settle();
    }
  }

  /** Pauses the machine until the matching {@link #resume}; calls nest. */
  public void pause() {
    pauses++;
    if (pauses == 1 && node instanceof PauseListener listener) {
      listener.paused();
    }
    speedChanged();
    if (containers != null) {
      containers.forEach(Machine::pause);
    }
  }

  /** Ends a pause. After the last one, the work that was queued meanwhile runs in order. */
  public void resume(long cause) {
    pauses--;
    if (pauses == 0 && node instanceof PauseListener listener) {
      listener.resumed();
    }
    speedChanged();
    // First, because this machine's handlers may create containers, which were never paused.
    if (containers != null) {
      containers.forEach(machine -> machine.resume(cause));
    }
    if (startsAtResume && !isPaused()) {
      startsAtResume = false;
      boot(cause);
    }
    if (inbox != null) {
      inbox.drain();
    }
  }

  // Handlers.

  @Override
  public int prefetch() {
    return (int) key
        + pauses
        + Prefetchable.touch(node)
        + (current == null ? 0 : current.prefetch());
  }

  @Override
  public void arrive(Event event) {
    if (isFree) {
      HandlerRunner.message(this, event);
    } else if (event.subject instanceof HandshakeMessage && (host == null || !host.isPaused())) {
      world.network().answerInKernel(event, this);
    } else {
      traceIfHeld(event.number);
      inbox().offer(event, MachineWorkQueue.Work.MESSAGE);
    }
  }

  @Override
  public boolean isRefusing() {
    return isRefusing;
  }

  @Override
  public boolean listens() {
    return node instanceof MultiSessionNode<M> sessions
        ? sessions.listens()
        : node instanceof ConnectionListener;
  }

  @Override
  @SuppressWarnings("unchecked") // The node sent that message.
  public void refused(Event event, Addresses ends, Object message) {
    ConnectionFailureNotifier.refused(
        this, event, ends, each -> each.refused(ends.receiver(), (M) message));
  }

  @Override
  public void disconnected(Event event, NodeId peer) {
    ConnectionFailureNotifier.disconnected(this, event, peer, each -> each.disconnected(peer));
  }

  /** Traces a message that waits, beyond its own service time, for a paused, slow or busy node. */
  private void traceIfHeld(long message) {
    TraceListener tape = world.recorder().tape();
    if (tape != null && (isPaused() || speed.delaysHandlers() || !inbox().isEmpty())) {
      tape.held(message, world.engine().now(), id + (isPaused() ? " was paused" : " was busy"));
    }
  }

  /** Recomputes whether the next handler can run immediately, bypassing the inbox. */
  void updateIsFree() {
    isFree =
        current != null
            && pauses == 0
            && !speed.delaysHandlers()
            && !speed.hasServiceTime()
            && (inbox == null || inbox.isEmpty());
  }

  /** Runs an action as a handler of the node; {@code content}, if any, describes it in traces. */
  public void call(Event event, TypeName type, @Nullable Object content, Runnable action) {
    call(event, EventKind.OPERATION, type, content, action);
  }

  /** Runs an operation as a handler that is named after the operation's class. */
  public void call(Event event, Record operation, Runnable action) {
    call(event, world.names().of(operation.getClass()), operation, action);
  }

  void call(Event event, EventKind kind, TypeName type, @Nullable Object content, Runnable action) {
    if (isFree) {
      HandlerRunner.run(this, kind, type, content, event.cause, action);
    } else {
      event.subject = new HandlerRunner.Call(kind, type, content, action);
      inbox().offer(event, MachineWorkQueue.Work.CALL);
    }
  }

  /** Runs an action as the handler of a timer that the node keeps outside the event queue. */
  public void runTimer(String name, long cause, Runnable action) {
    HandlerRunner.run(this, EventKind.TIMER, world.names().of(name), null, cause, action);
  }

  @Override
  public void workDone(Event event, Runnable handler) {
    call(event, EventKind.TIMER, WORK, null, handler);
  }

  @Override
  public void runCallback(Runnable callback, boolean durable, long cause) {
    Event event = world.engine().detached(NO_OP);
    event.subject = callback;
    event.cause = cause;
    MachineWorkQueue.Work work =
        durable ? MachineWorkQueue.Work.SYNC : MachineWorkQueue.Work.SYNC_FAILED;
    if (isFree) {
      HandlerRunner.work(this, event, work);
      world.engine().release(event);
    } else if (inbox().offer(event, work)) {
      world.engine().release(event);
    }
  }

  void timerFired(NodeTimer timer, Event event) {
    if (isFree) {
      HandlerRunner.timer(this, timer, event);
    } else {
      inbox().offer(event, MachineWorkQueue.Work.TIMER);
    }
  }

  /** Makes its later incarnations stop the retries of abandoned operations. */
  public void stopRetriesOfAbandonedOperations() {
    stopsRetries = true;
  }

  boolean stopsRetries() {
    return stopsRetries;
  }

  /** Returns the scope of a new operation; null if the machine is down, or stops no retries. */
  public @Nullable OperationScope newOperationScope() {
    RetrySuppressor retries = current == null ? null : current.retries();
    return retries == null ? null : new OperationScope(retries);
  }

  /** Completes a handler that has returned, unless the node has stopped. */
  void finishHandler() {
    if (current != null) {
      current.finishHandler();
    }
  }

  // Speed and load.

  /** Multiplies service, job and sync times by a factor, and adds a delay to each handler. */
  public void slow(double factor, long byNanos) {
    speed.slow(factor, byNanos);
    speedChanged();
    if (containers != null) {
      containers.slow(factor, byNanos);
    }
  }

  public void endSlow(double factor, long byNanos) {
    speed.endSlow(factor, byNanos);
    speedChanged();
    if (containers != null) {
      containers.endSlow(factor, byNanos);
    }
  }

  /** Sets the time per message that a slowdown multiplies if there is no service time. */
  public void assumeServiceTime(long nanos) {
    speed.assumeServiceTime(nanos);
  }

  /** Returns the time set by {@link #assumeServiceTime}; 0 if there is a service time. */
  public long assumedServiceNanos() {
    return speed.assumedServiceNanos();
  }

  /** Returns whether the factor of a slowdown delays the handling of messages. */
  public boolean takesTimeWhenSlowed() {
    return speed.hasServiceTime() || speed.assumedServiceNanos() > 0;
  }

  /** Multiplies sync times, and divides the bandwidth of the disk, by a factor. */
  public void slowDisk(double factor) {
    disk().slowdown().begin(factor);
    world.changed(this);
  }

  public void endSlowDisk(double factor) {
    disk().slowdown().end(factor);
    world.changed(this);
  }

  private void speedChanged() {
    updateIsFree();
    world.changed(this);
    if (current != null) {
      current.speedChanged();
    }
    if (container != null) {
      container.speedChanged();
    }
  }

  /** Shortens the current service time, so that it ends no later than if it started now. */
  public void hasten() {
    if (inbox != null) {
      inbox.shortenService();
    }
  }

  /** Estimates the time to work off the node's queues and {@code arriving} further messages. */
  public long backlogNanos(long arriving) {
    long messages = inbox == null ? 0 : inbox.backlogNanos(arriving);
    return Math.max(messages, current == null ? 0 : current.backlogNanos());
  }

  /** Returns how many messages and jobs are in the node's queues. */
  public long waiting() {
    return (inbox == null ? 0 : inbox.waiting()) + (current == null ? 0 : current.jobsWaiting());
  }

  /** Returns the number of inbox entries served plus the jobs that this incarnation has started. */
  public long served() {
    return (inbox == null ? 0 : inbox.served()) + (current == null ? 0 : current.jobsBegun());
  }

  /** Changes the speed of this node's clocks, and reschedules its timers accordingly. */
  public void drift(Drift drift) {
    clock.drift(drift);
    if (current != null) {
      current.rearmTimers();
    }
    if (containers != null) {
      containers.forEach(machine -> machine.drift(drift));
    }
  }

  // Injected errors.

  /** Makes a share of the requests fail, independently of other such faults. */
  public void injectErrors(Share share) {
    changeErrors(shares -> shares.add(share));
  }

  public void endErrors(Share share) {
    changeErrors(shares -> shares.remove(share));
  }

  private void changeErrors(Consumer<List<Share>> change) {
    if (errorFaults == null) {
      errorFaults = new ArrayList<>();
    }
    change.accept(errorFaults);
    errorRate = 1 - errorFaults.stream().mapToDouble(s -> 1 - s.value()).reduce(1, (a, b) -> a * b);
  }

  double injectedErrorRate() {
    return errorRate;
  }

  // The activity that faults act on.

  /** Returns the count of an activity, including that of containers. The first call starts it. */
  public long activity(NodeActivityKind kind) {
    if (activity == null) {
      activity = new NodeActivityCounts();
    }
    return activity.get(kind);
  }

  void count(NodeActivityKind kind) {
    for (Machine<M> each = this; each != null; each = each.host) {
      if (each.activity != null) {
        each.activity.increment(kind);
      }
    }
  }

  @Override
  public void workScheduled() {
    count(NodeActivityKind.WORK);
  }

  @Override
  public void diskAwaited() {
    count(NodeActivityKind.DISK_WAIT);
  }

  @Override
  public void diskAwaitedAfterSlowdown(long syncStartTime) {
    for (Machine<M> each = this; each != null; each = each.host) {
      if (each.activity != null) {
        each.activity.addLateSync(syncStartTime);
      }
    }
  }

  /** Returns whether a sync that began in this period was awaited after its slowdown had ended. */
  public boolean hasLateSync(long from, long to) {
    return activity != null && activity.hasLateSync(from, to);
  }

  @Override
  public void transferScheduled() {
    count(NodeActivityKind.TRANSFER);
  }

  @Override
  public void outOfSpace() {
    count(NodeActivityKind.NO_SPACE);
  }

  @Override
  public void damageRead() {
    count(NodeActivityKind.DAMAGED_READ);
  }

  // Containers.

  ContainerRuntime<M> containers(int cores) {
    if (containers == null) {
      containers = new HostedContainers<>(this, world, cores);
    }
    return containers;
  }

  /** Returns the CPUs of the containers that run on this machine, by container. */
  public SequencedMap<NodeId, ContainerCpu> containerCpus() {
    return containers == null ? new LinkedHashMap<>() : containers.cpus();
  }

  void runIn(SimulatedContainer<M> own) {
    container = own;
    host = own.host();
  }

  /** Returns the container that this machine is; null if it runs on no host. */
  public @Nullable SimulatedContainer<M> container() {
    return container;
  }

  @Override
  public @Nullable Endpoint host() {
    return host;
  }

  @Override
  public NodeId group() {
    return container == null ? id : container.group();
  }

  // Accessors.

  @Override
  public NodeId id() {
    return id;
  }

  @Override
  public long key() {
    return key;
  }

  @Override
  public int index() {
    return index;
  }

  @Override
  public int life() {
    return crashes;
  }

  @Override
  public boolean isUp() {
    return current != null;
  }

  /** Returns when the current or last incarnation started, in virtual nanoseconds. */
  public long startedAt() {
    return startedAt;
  }

  World world() {
    return world;
  }

  long virtualNanos() {
    return world.engine().now();
  }

  public long incarnation() {
    return incarnations;
  }

  @Override
  public boolean isPaused() {
    return pauses > 0;
  }

  /** Returns a snapshot of the node's state, or empty while it is down. */
  public Optional<Record> view() {
    return node == null ? Optional.empty() : Optional.of(node.view());
  }

  /** Returns the running program; null while the machine is down. */
  public @Nullable Node<M> program() {
    return node;
  }

  public NodeClock clock() {
    return clock;
  }

  /** Returns the disk, creating it on first use. */
  public SimulatedDisk disk() {
    if (disk == null) {
      disk =
          new SimulatedDisk(this, world.engine(), world.choices(), world.ordinals(), world.disk());
    }
    return disk;
  }

  /** Returns how many syncs its disk has completed or failed. */
  public long syncs() {
    return disk == null ? 0 : disk.syncs();
  }

  /** Returns the inbox's total service time or the mean busy time per worker, whichever is more. */
  public long busyNanos() {
    return Math.max(
        inbox == null ? 0 : inbox.servedNanos(), meter == null ? 0 : meter.busyNanosEach());
  }

  /** Returns the load on the workers, or empty if the machine never had any. */
  public Optional<ServerLoad> load() {
    return Optional.ofNullable(meter).map(measured -> measured.load(id));
  }

  /** Returns the higher of the workers' and the inbox's utilisation in the measurement period. */
  public double utilisation() {
    return Math.max(
        inbox == null ? 0 : inbox.utilisation(), meter == null ? 0 : meter.utilisation());
  }

  LoadMeter meter() {
    if (meter == null) {
      meter = new LoadMeter(world.engine(), world.measured());
    }
    return meter;
  }

  private MachineWorkQueue inbox() {
    if (inbox == null) {
      inbox = new MachineWorkQueue(this, speed, world);
    }
    return inbox;
  }

  boolean isAlive(NodeIncarnationContext<M> which) {
    return current == which;
  }

  @Override
  public long currentEvent() {
    return world.recorder().current();
  }

  @Override
  public double slowness() {
    return speed.factor();
  }

  @Override
  public double diskSlowness() {
    return disk == null ? slowness() : slowness() * disk.slowdown().factor();
  }

  @Override
  public void atSyncPoint(boolean complete) {
    world.hooks().atSyncPoint(id, complete);
  }

  @Override
  public void crashOfFailedSync() {
    boolean wasStopping = stopping != null;
    crash();
    if (!disk().isBroken() && !wasStopping) {
      start(0);
    }
  }
}
