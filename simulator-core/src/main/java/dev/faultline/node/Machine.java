package dev.faultline.node;

import dev.faultline.clock.NodeClock;
import dev.faultline.disk.Disk;
import dev.faultline.disk.DiskHost;
import dev.faultline.disk.SimulatedDisk;
import dev.faultline.engine.Event;
import dev.faultline.engine.Prefetchable;
import dev.faultline.engine.QueueFull;
import dev.faultline.engine.Receiver;
import dev.faultline.engine.Slowdown;
import dev.faultline.network.Addresses;
import dev.faultline.network.Endpoint;
import dev.faultline.network.Envelope;
import dev.faultline.network.Network;
import dev.faultline.random.Decision;
import dev.faultline.random.Distribution;
import dev.faultline.random.Sampler;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Recorder;
import dev.faultline.trace.Signals;
import dev.faultline.trace.Tape;
import dev.faultline.trace.TypeName;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import dev.faultline.work.LoadMeter;
import dev.faultline.work.Period;
import dev.faultline.work.ServerLoad;
import dev.faultline.work.WorkHost;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The simulated machine under a node: its lives, its inbox, its clocks and its disk.
 *
 * @param <M> the messages of its node's protocol
 */
public final class Machine<M> implements Endpoint, Prefetchable, DiskHost, WorkHost {
  private static final TypeName START = TypeName.of("start");
  private static final TypeName SYNC = TypeName.of("sync");
  private static final TypeName WORK = TypeName.of("work");
  private static final TypeName STOP = TypeName.of(Signals.STOP);
  private static final TypeName REFUSED = TypeName.of(Signals.REFUSED);
  private static final TypeName DISCONNECTED = TypeName.of(Signals.DISCONNECTED);

  private final World world;
  private final NodeId id;
  private final long key;
  private final int index;
  private Function<Context<M>, ? extends Node<M>> program;
  private @Nullable Function<Context<M>, ? extends Node<M>> upgrade;
  private final @Nullable Sampler serviceTime;
  private final NodeClock clock;

  /** What few machines need is made when it is needed: many nodes then fit into the caches. */
  private @Nullable SimulatedDisk disk;

  private @Nullable Inbox inbox;
  private @Nullable Slowdown slowdown;
  private @Nullable LoadMeter meter;

  private @Nullable Life<M> life;
  private @Nullable Node<M> node;
  private long lives;
  private long startedAt;
  private int crashes;
  private boolean startsAtResume;
  private boolean isRefusing;
  private @Nullable ProcessExit stopping;
  private boolean isFree;
  private int pauses;
  private long delayPerHandler;

  /**
   * @param index its place among the machines of the run; enters no key
   * @param program builds the program of a new life
   * @param serviceTime how long serving one message takes; empty for no time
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
    this.serviceTime = serviceTime.isPresent() ? serviceTime.get().sampler() : null;
    this.clock = world.clock().clock(id, world.engine(), world.choices());
  }

  // Lives.

  /** Starts the machine, at the end of a pause if it is paused; nothing happens when it is up. */
  public void start(long cause) {
    if (life != null) {
      return;
    }
    if (isPaused()) {
      startsAtResume = true;
      return;
    }
    lives++;
    isRefusing = false;
    startedAt = world.engine().now();
    clock.startLife(world.choices().bits(Decision.CLOCK, id.key(), lives, 2) >>> 16);
    Life<M> born = new Life<>(this, world);
    life = born;
    noticeFree();
    begin(EventKind.START, null, 0, START, null, cause, 0);
    try {
      node = Objects.requireNonNull(program.apply(born), "there is no program");
      node.start();
      born.runDeferred();
    } catch (Throwable thrown) { // whatever it is, the protocol threw it
      fail("start", thrown);
    }
    end();
  }

  /** Cuts the power: what is volatile is gone, and nothing answers for the machine. */
  public void crash() {
    isRefusing = false;
    terminate(Termination.CRASH);
  }

  /** Ends the process at once. Nothing happens when the machine is down. */
  public void kill() {
    endProcess(Termination.KILL);
  }

  /**
   * Asks the node to stop, and kills it if it has not exited after a grace period. Nothing happens
   * when it is down or has been asked already.
   */
  public void stop(long graceNanos) {
    startsAtResume = false;
    Node<M> running = node;
    if (running == null || stopping != null) {
      return;
    }
    ProcessExit exit = new ProcessExit(this, world.engine(), graceNanos);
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
    if (life != null) {
      world.network().closing(this);
      isRefusing = true;
    }
    terminate(how);
  }

  private void terminate(Termination how) {
    startsAtResume = false;
    Life<M> ended = life;
    Node<M> program = node;
    if (ended == null) {
      return;
    }
    life = null;
    node = null;
    stopping = null;
    crashes++;
    ended.end();
    int unhandled = inbox == null ? 0 : inbox.clear();
    noticeFree();
    int lostWrites = disk == null ? 0 : how == Termination.CRASH ? disk.crash() : disk.writeBack();
    Recorder recorder = world.recorder();
    Tape tape = recorder.tape();
    if (tape != null) {
      tape.stopped(recorder.events(), world.engine().now(), id, unhandled, lostWrites);
    }
    world.hooks().stopped(id);
    try {
      if (program != null) {
        program.terminated(how);
      }
    } catch (Throwable thrown) { // whatever it is, the protocol threw it
      world.hooks().threw(id, "terminated", thrown);
    }
  }

  /** Loses the disk; only while the machine is down. */
  public void wipe() {
    if (life != null) {
      throw new IllegalStateException(id + " is up");
    }
    if (disk != null) {
      disk.wipe();
    }
  }

  /** What the machine runs after an {@link #upgrade}. */
  public void offerUpgrade(Function<Context<M>, ? extends Node<M>> next) {
    upgrade = next;
  }

  /** From its next life on the machine runs what its upgrade offers. */
  public void upgrade() {
    program = requireUpgrade();
  }

  /**
   * What an upgrade offers.
   *
   * @throws IllegalArgumentException when there is none
   */
  public Function<Context<M>, ? extends Node<M>> requireUpgrade() {
    Function<Context<M>, ? extends Node<M>> offered = upgrade;
    if (offered == null) {
      throw new IllegalArgumentException("there is nothing that " + id + " can be upgraded to");
    }
    return offered;
  }

  /**
   * Lets something be written to the disk before the first life; it is durable at once.
   *
   * @param formatter writes, and needs no sync
   */
  public void format(Consumer<Disk> formatter) {
    formatter.accept(new DiskToFormat(this::disk));
    if (disk != null) {
      disk.settle();
    }
  }

  /** Freezes the machine until as many {@link #resume} as calls of this. */
  public void pause() {
    pauses++;
    paceChanged();
  }

  /** Runs everything that came due meanwhile, in the order in which it did. */
  public void resume(long cause) {
    pauses--;
    paceChanged();
    if (startsAtResume && !isPaused()) {
      startsAtResume = false;
      start(cause);
    }
    if (inbox != null) {
      inbox.drain();
    }
  }

  /** The node goes down first: what it held may be what used up the memory. */
  private void fail(String handler, Throwable thrown) {
    world.handler().end();
    if (thrown instanceof QueueFull bound) {
      throw bound;
    }
    crash();
    world.hooks().threw(id, handler, thrown);
  }

  // Handlers.

  @Override
  public int prefetch() {
    return (int) key + pauses + Prefetchable.touch(node) + (life == null ? 0 : life.prefetch());
  }

  @Override
  public void arrive(Event event) {
    if (isFree) {
      handleMessage(event);
    } else {
      noteWaiting(event.number);
      inbox().offer(event, Inbox.Work.MESSAGE);
    }
  }

  @Override
  public boolean isRefusing() {
    return isRefusing;
  }

  @Override
  public boolean listens() {
    return node instanceof SessionHost<M> host
        ? host.listens()
        : node instanceof ConnectionListener;
  }

  @Override
  @SuppressWarnings("unchecked") // The node sent that message.
  public void refused(Event event, Addresses ends, Object message) {
    tell(
        event,
        REFUSED,
        ends.receiver(),
        List.of(ends.sender()),
        each -> each.refused(ends.receiver(), (M) message));
  }

  @Override
  public void disconnected(Event event, NodeId peer) {
    List<NodeId> all = node instanceof SessionHost<M> host ? host.sessions() : List.of(id);
    tell(event, DISCONNECTED, peer, all, each -> each.disconnected(peer));
  }

  /** Runs a handler in which some sessions of the node hear of their connection with a peer. */
  @SuppressWarnings("unchecked") // A node listens for the messages of its own protocol.
  private void tell(
      Event event,
      TypeName type,
      NodeId peer,
      List<NodeId> sessions,
      Consumer<ConnectionListener<M>> news) {
    Runnable handler =
        () -> {
          for (NodeId session : sessions) {
            Node<M> program = node instanceof SessionHost<M> host ? host.session(session) : node;
            if (program instanceof ConnectionListener<?> listener) {
              news.accept((ConnectionListener<M>) listener);
            }
          }
        };
    call(event, EventKind.TIMER, type, new Peer(peer), handler);
  }

  /** What a trace shows of such a handler. */
  private record Peer(NodeId peer) {}

  /** A message that is served at once waits for nobody, however long that takes. */
  private void noteWaiting(long message) {
    Tape tape = world.recorder().tape();
    if (tape != null && (isPaused() || delayPerHandler > 0 || !inbox().isEmpty())) {
      tape.held(message, world.engine().now(), id + (isPaused() ? " was paused" : " was busy"));
    }
  }

  /** Notes whether the next handler can run at once, with nothing to wait for. */
  void noticeFree() {
    isFree =
        life != null
            && pauses == 0
            && delayPerHandler == 0
            && serviceTime == null
            && (inbox == null || inbox.isEmpty());
  }

  /**
   * Asks the node to do something, as a handler of its own.
   *
   * @param content a record that says what, if there is more to say than the type
   */
  public void call(Event event, TypeName type, @Nullable Object content, Runnable action) {
    call(event, EventKind.OPERATION, type, content, action);
  }

  /** The same for an operation, which is called like its class. */
  public void call(Event event, Record operation, Runnable action) {
    call(event, world.names().of(operation.getClass()), operation, action);
  }

  private void call(
      Event event, EventKind kind, TypeName type, @Nullable Object content, Runnable action) {
    if (isFree) {
      run(kind, type, content, event.cause, action);
    } else {
      event.subject = new Call(kind, type, content, action);
      inbox().offer(event, Inbox.Work.CALL);
    }
  }

  private record Call(EventKind kind, TypeName type, @Nullable Object content, Runnable action) {}

  @Override
  public void workDone(Event event, Runnable handler) {
    call(event, EventKind.TIMER, WORK, null, handler);
  }

  @Override
  public void runCallback(Runnable callback, boolean durable, long cause) {
    Event event = world.engine().detached(NOBODY);
    event.subject = callback;
    event.cause = cause;
    Inbox.Work work = durable ? Inbox.Work.SYNC : Inbox.Work.SYNC_FAILED;
    if (isFree) {
      handle(event, work);
      world.engine().release(event);
    } else if (inbox().offer(event, work)) {
      world.engine().release(event);
    }
  }

  private static final Receiver NOBODY = event -> {};

  void timerFired(LifeTimer timer, Event event) {
    if (isFree) {
      handleTimer(timer, event);
    } else {
      inbox().offer(event, Inbox.Work.TIMER);
    }
  }

  /** Runs the handler that an entry of the inbox asks for. */
  void handle(Event event, Inbox.Work work) {
    Object subject = event.subject;
    if (node == null || subject == null) {
      return;
    }
    switch (work) {
      case MESSAGE -> handleMessage(event);
      case TIMER -> handleTimer((LifeTimer) subject, event);
      case SYNC -> run(EventKind.SYNC, SYNC, null, event.cause, (Runnable) subject);
      case SYNC_FAILED -> run(EventKind.SYNC_FAILED, SYNC, null, event.cause, (Runnable) subject);
      case CALL -> {
        Call call = (Call) subject;
        run(call.kind(), call.type(), call.content(), event.cause, call.action());
      }
    }
  }

  @SuppressWarnings("unchecked")
  private void handleMessage(Event event) {
    Node<M> running = node;
    Object message = event.subject;
    if (running == null || message == null) {
      return;
    }
    NodeId from = Network.origin(event);
    TypeName type = world.names().of(Envelope.typeOf(message));
    begin(EventKind.MESSAGE, from, event.originKey, type, message, event.cause, event.number);
    try {
      if (!(event.origin instanceof Addresses ends)) {
        running.receive(from, (M) message);
      } else if (ends.receiver().equals(id)) {
        running.receive(ends.sender(), (M) message);
      } else if (running instanceof SessionHost<M> host) {
        host.receive(ends.receiver(), ends.sender(), (M) message);
      }
      runDeferred();
    } catch (Throwable thrown) { // whatever it is, the protocol threw it
      fail(type.name(), thrown);
    }
    end();
  }

  private void handleTimer(LifeTimer timer, Event event) {
    if (timer.takes(event)) {
      run(EventKind.TIMER, timer.type(), null, event.cause, timer.action());
    }
  }

  private void run(
      EventKind kind, TypeName type, @Nullable Object content, long cause, Runnable action) {
    begin(kind, null, 0, type, content, cause, 0);
    try {
      action.run();
      runDeferred();
    } catch (Throwable thrown) { // whatever it is, the protocol threw it
      fail(type.name(), thrown);
    }
    end();
  }

  /** A handler's own code has returned. */
  private void runDeferred() {
    Life<M> present = life;
    if (present != null) {
      present.runDeferred();
    }
  }

  private void begin(
      EventKind kind,
      @Nullable NodeId peer,
      long peerKey,
      TypeName type,
      @Nullable Object content,
      long cause,
      long message) {
    long now = world.engine().now();
    world.handler().begin(id, key, type.key() ^ Long.rotateLeft(peerKey, 9), now);
    Recorder recorder = world.recorder();
    recorder.begin(now, kind, key, peerKey, type);
    if (recorder.wantsDescriptions()) {
      recorder.describe(kind, id, peer, type, content, cause, message);
    }
  }

  /** The handler that {@link #begin} announced has returned. */
  private void end() {
    world.handler().end();
    Recorder recorder = world.recorder();
    recorder.end();
    Tape tape = recorder.tape();
    Node<M> running = node;
    if (tape != null && running != null) {
      tape.acted(recorder.events(), id, () -> picture(running));
    }
  }

  /** What a view does wrong is judged at the end of a run; a tape does without it. */
  private static Optional<Record> picture(Node<?> running) {
    try {
      return Optional.ofNullable(running.view());
    } catch (Throwable thrown) { // whatever it is, the protocol threw it
      return Optional.empty();
    }
  }

  /** The generator of the handler that is running. */
  RandomGenerator random() {
    return world.handler().random();
  }

  // Speed.

  /** How long an entry of the inbox keeps the machine busy before its handler runs. */
  long serviceNanos(Inbox.Work work) {
    if (work != Inbox.Work.MESSAGE || serviceTime == null) {
      return delayPerHandler;
    }
    long now = world.engine().now();
    long who = id.key() ^ Decision.SERVICE_TIME.key();
    int ordinal = world.ordinals().next(who, now);
    long bits = world.choices().bits(Decision.SERVICE_TIME, id.key(), now, ordinal);
    return Slowdown.stretched(serviceTime.sample(bits), slowness()) + delayPerHandler;
  }

  /** Multiplies the times of serving, working and syncing, and adds to each handler. */
  public void slow(double factor, long byNanos) {
    slowdown().begin(factor);
    delayPerHandler += byNanos;
    paceChanged();
  }

  /** Undoes {@link #slow}. */
  public void endSlow(double factor, long byNanos) {
    slowdown().end(factor);
    delayPerHandler -= byNanos;
    paceChanged();
  }

  private void paceChanged() {
    noticeFree();
    if (life != null) {
      life.paceChanged();
    }
  }

  /** What the node serves at present takes no longer than if it began now. */
  public void hasten() {
    if (inbox != null) {
      inbox.hasten();
    }
  }

  /**
   * How long the node will be busy with what waits for it.
   *
   * @param arriving how many messages more are on their way
   */
  public long backlogNanos(long arriving) {
    long messages = inbox == null || serviceTime == null ? 0 : inbox.backlogNanos(arriving);
    return Math.max(messages, life == null ? 0 : life.backlogNanos());
  }

  /** How many messages and jobs are in the node's queues. */
  public long waiting() {
    return (inbox == null ? 0 : inbox.waiting()) + (life == null ? 0 : life.jobsWaiting());
  }

  /** How many messages it has served from its queue, and jobs its present incarnation began. */
  public long served() {
    return (inbox == null ? 0 : inbox.served()) + (life == null ? 0 : life.jobsBegun());
  }

  /** Changes the speed of this node's clocks; its timers follow. */
  public void drift(Drift drift) {
    clock.drift(drift);
    if (life != null) {
      life.rearmTimers();
    }
  }

  // Views.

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
    return life != null;
  }

  /** When the machine was last started, virtual nanoseconds. */
  public long startedAt() {
    return startedAt;
  }

  /** How often the machine has been started. */
  public long incarnation() {
    return lives;
  }

  /** Is it frozen? */
  @Override
  public boolean isPaused() {
    return pauses > 0;
  }

  /** The node's picture of itself; empty while it is down. */
  public Optional<Record> view() {
    Node<M> running = node;
    return running == null ? Optional.empty() : Optional.of(running.view());
  }

  /** The running program; null while the machine is down. */
  public @Nullable Node<M> program() {
    return node;
  }

  public NodeClock clock() {
    return clock;
  }

  /** Its disk. */
  public SimulatedDisk disk() {
    SimulatedDisk built = disk;
    if (built == null) {
      built =
          new SimulatedDisk(this, world.engine(), world.choices(), world.ordinals(), world.disk());
      disk = built;
    }
    return built;
  }

  /** How many syncs its disk has completed or failed. */
  public long syncs() {
    return disk == null ? 0 : disk.syncs();
  }

  /**
   * For how long it was busy so far: with messages, or on an average worker, whichever is longer.
   */
  public long busyNanos() {
    return Math.max(
        inbox == null ? 0 : inbox.servedNanos(), meter == null ? 0 : meter.busyNanosEach());
  }

  /** What its workers had to do; empty when it never had any. */
  public Optional<ServerLoad> load() {
    return Optional.ofNullable(meter).map(measured -> measured.load(id));
  }

  /**
   * The share of the measured time so far in which its workers were busy, or its inbox if messages
   * have a service time.
   */
  public double utilisation() {
    long elapsed = measured().overlap(0, world.engine().now());
    double serving =
        inbox == null || serviceTime == null || elapsed == 0
            ? 0
            : Math.min(1, (double) inbox.busyNanos() / (double) elapsed);
    return Math.max(serving, meter == null ? 0 : meter.utilisation());
  }

  Period measured() {
    return world.measured();
  }

  LoadMeter meter() {
    LoadMeter built = meter;
    if (built == null) {
      built = new LoadMeter(world.engine(), world.measured());
      meter = built;
    }
    return built;
  }

  private Inbox inbox() {
    Inbox built = inbox;
    if (built == null) {
      built = new Inbox(this, world.engine());
      inbox = built;
    }
    return built;
  }

  private Slowdown slowdown() {
    Slowdown built = slowdown;
    if (built == null) {
      built = new Slowdown();
      slowdown = built;
    }
    return built;
  }

  boolean isAlive(Life<M> which) {
    return life == which;
  }

  @Override
  public long currentEvent() {
    return world.recorder().current();
  }

  @Override
  public double slowness() {
    return slowdown == null ? 1 : slowdown.factor();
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
