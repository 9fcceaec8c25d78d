package dev.faultline.simulation;

import dev.faultline.check.FactObserver;
import dev.faultline.check.Judges;
import dev.faultline.check.Violation;
import dev.faultline.engine.Engine;
import dev.faultline.engine.Event;
import dev.faultline.engine.QueueFull;
import dev.faultline.fault.Cluster;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultInjector;
import dev.faultline.fault.RuleExpander;
import dev.faultline.network.LinkClass;
import dev.faultline.network.Network;
import dev.faultline.node.Machine;
import dev.faultline.node.World;
import dev.faultline.random.Choices;
import dev.faultline.random.Ordinals;
import dev.faultline.service.Service;
import dev.faultline.service.Services;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Level;
import dev.faultline.trace.Recorder;
import dev.faultline.trace.Tape;
import dev.faultline.trace.TraceEntry;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.Semantics;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.SessionPool;
import dev.faultline.workload.Workload;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * One run, step by step. An object without threads or statics: many live in one JVM.
 *
 * <p>{@link #run} goes to the end. Protocol tests and debuggers go in steps instead: {@link #step},
 * {@link #runFor}, {@link #runUntil(Class, Duration)}, with {@link #apply} and {@link #deliver} in
 * between.
 */
@API(status = API.Status.STABLE)
public final class Simulation {
  /** The node that carries out orders, in a system that takes some. */
  public static final NodeId ADMINISTRATOR = NodeId.of("admin");

  private final Deployment<?> deployment;
  private final RunSettings settings;
  private final Options options;
  private final Engine engine = new Engine();
  private final Recorder recorder;
  private final Network network;
  private final Cluster cluster = new Cluster();
  private final Levels levels = new Levels();
  private final FaultInjector faults;
  private final Judges judges;
  private final FactObserver[] observers;
  private final Conduct conduct;
  private final Instruments instruments;
  private final @Nullable Workload workload;
  private final List<FactWatch> watches = new ArrayList<>();
  private final long end;

  /** Do clients open additional sessions, to have several operations open? */
  private final boolean pooled;

  private @Nullable LongConsumer gate;

  /** The latest run {@linkplain #withoutFaults without faults}. */
  private @Nullable Simulation twin;

  /** Somebody waits for a fact. */
  private static final class FactWatch {
    private final Predicate<Fact> wanted;
    private @Nullable Fact found;

    FactWatch(Predicate<Fact> wanted) {
      this.wanted = wanted;
    }
  }

  /**
   * Sets a run up and starts its nodes; no virtual time passes.
   *
   * @throws IllegalArgumentException when the settings name nodes or a service that do not exist
   */
  public Simulation(Deployment<?> deployment, RunSettings settings, Options options) {
    this.deployment = deployment;
    this.settings = settings;
    this.options = options;

    this.end = settings.duration().toNanos();
    this.judges = new Judges(options.invariants().orElseGet(deployment::invariants));
    this.pooled =
        settings.workload().filter(WorkloadSettings::allowsSeveralOpen).isPresent()
            && !GuardedDeployment.multiplexes(deployment);
    this.conduct = new Conduct(deployment);
    this.recorder =
        new Recorder(
            options.withContents(),
            settings.bounds().events(),
            settings.bounds().eventsPerInstant(),
            new FactRouter(),
            options.tape().orElse(null));
    recorder.watch(judges.watched(), node -> cluster.get(node).disk().unsynced());
    Choices choices =
        options
            .choices()
            .orElseGet(() -> settings.chance().choices(settings.seed(), settings.duration()));
    Ordinals ordinals = new Ordinals();
    this.network =
        new Network(engine, recorder, choices, ordinals, settings.network(), settings.placement());
    World world =
        new World(
            engine,
            network,
            recorder,
            choices,
            ordinals,
            settings.disk(),
            settings.clock(),
            new Hooks(),
            conduct.thread());
    world.follow(settings.semantics());
    this.faults = new FaultInjector(cluster, engine, network, recorder, choices, end);
    this.instruments = new Instruments(deployment, settings, options, faults);
    this.observers =
        options.observing(instruments.watch()).observers().toArray(FactObserver[]::new);
    world.measure(instruments.period());
    conduct.thread().tell(new Escapes(world, judges));
    addServers(deployment, world);
    addAdministrator(deployment, world);
    this.workload = settings.workload().map(load -> addClients(load, world)).orElse(null);
    requireKnown(settings.network().classes());
    faults.plan(settings.actions());
    if (!settings.replayed()) {
      new RuleExpander(faults, engine, choices).plan(settings.rules());
    }
    if (workload != null && settings.recovery() != Healing.NONE) {
      Goodput.prepare(deployment, workload.ledger());
    }
    conduct.judgeSetUp(judges);
    if (!conduct.isUnfit()) {
      conduct.thread().during(this::begin);
    }
  }

  private boolean begin() {
    cluster.all().forEach(machine -> machine.start(0));
    if (workload != null) {
      workload.begin();
    }
    return true;
  }

  private final class FactRouter implements Recorder.FactListener {
    @Override
    public void on(Fact fact, NodeId node, long time, long event) {
      judge(fact, node, time, event);
    }

    @Override
    public void onSilent(Fact fact, NodeId node, long time, long event) {
      int before = judges.violationCount();
      judges.on(fact, node, time, event);
      Tape tape = recorder.tape();
      // Traces and stories have to show the step that broke a rule.
      if (tape != null && judges.violationCount() > before) {
        tape.reported(new TraceEntry.Reported(event, time, node.machine(), fact));
      }
    }
  }

  private final class Hooks implements World.Hooks {
    @Override
    public void atSyncPoint(NodeId node, boolean complete) {
      faults.atSyncPoint(node, complete);
    }

    @Override
    public void threw(NodeId node, String handler, Throwable thrown) {
      String what = node + " threw " + thrown + " while handling " + handler;
      judges.add(Violation.thrown(what, thrown, engine.now(), recorder.current()));
    }

    @Override
    public void stopped(NodeId node) {
      judges.on(new Crashed(), node, engine.now(), recorder.events());
      levels.stopped(node, engine.now());
      network.stopped(node);
      if (workload != null && settings.semantics().isAtLeast(Semantics.V3)) {
        workload.crashed(node);
      }
    }
  }

  private <M> void addServers(Deployment<M> system, World world) {
    Set<NodeId> members = new HashSet<>(settings.nodes());
    for (NodeId id : settings.servers()) {
      boolean member = members.contains(id);
      Machine<M> machine =
          new Machine<>(world, id, network.size(), system::node, settings.service());
      settings
          .upgrade()
          .ifPresent(upgrade -> machine.offerUpgrade(Simulation.<M>same(upgrade)::node));
      if (member) {
        machine.format(disk -> system.format(id, disk));
      }
      network.connect(machine);
      cluster.addServer(machine, member);
    }
    Groups.checked(system.groups(), settings.nodes())
        .forEach((name, servers) ->
            cluster.addGroup(name, servers, servers.size() - system.budget(name).stopped()));
  }

  @SuppressWarnings("unchecked") // One protocol deployed twice has the same messages.
  private static <M> Deployment<M> same(Deployment<?> upgrade) {
    return (Deployment<M>) upgrade;
  }

  private <M> void addAdministrator(Deployment<M> system, World world) {
    if (system.administrator().isPresent()) {
      Machine<M> machine =
          new Machine<>(
              world, ADMINISTRATOR, network.size(), system.administrator().get(), Optional.empty());
      network.connect(machine);
      cluster.addAdministrator(machine);
    } else if (!settings.spares().isEmpty()) {
      throw new IllegalArgumentException("spares are of no use: the system takes no orders");
    }
  }

  private Workload addClients(WorkloadSettings load, World world) {
    Service service = Services.named(load.service(), GuardedDeployment.originOf(deployment));
    List<Machine<?>> machines = new ArrayList<>();
    for (int i = 1; i <= load.clients(); i++) {
      machines.add(addClient(deployment, NodeId.of("c" + i), load.service(), world));
    }
    boolean explicit = settings.replayed() || !settings.operations().isEmpty();
    Optional<List<PlannedOperation>> operations =
        explicit ? Optional.of(settings.operations()) : Optional.empty();
    return new Workload(
        engine,
        recorder,
        world.choices(),
        service,
        pooled ? SessionPool.limit(load) : load,
        machines,
        operations,
        instruments.ledger());
  }

  private <M> Machine<M> addClient(Deployment<M> system, NodeId id, String service, World world) {
    Machine<M> machine =
        new Machine<>(
            world,
            id,
            network.size(),
            context ->
                pooled
                    ? new SessionPool<>(context, own -> system.client(service, own), engine::now)
                    : system.client(service, context),
            Optional.empty());
    network.connect(machine);
    cluster.addClient(machine);
    return machine;
  }

  private void requireKnown(List<LinkClass> classes) {
    for (LinkClass each : classes) {
      each.from().forEach(cluster::get);
      each.to().forEach(cluster::get);
    }
  }

  private void judge(Fact fact, NodeId reporter, long time, long event) {
    judges.on(fact, reporter, time, event);
    NodeId node = pooled ? reporter.machine() : reporter;
    for (FactObserver observer : observers) {
      observer.on(fact, node, time, event);
    }
    faults.on(fact, node, time);
    if (fact instanceof Level level && cluster.get(node).isUp()) {
      levels.on(level, reporter, node, time);
    }
    for (int i = 0; i < watches.size(); i++) {
      FactWatch watch = watches.get(i);
      if (watch.found == null && watch.wanted.test(fact)) {
        watch.found = fact;
      }
    }
  }

  // The whole run.

  /** Runs to the end and judges. */
  public RunResult run() {
    return conduct.thread().during(() -> new Course(this).toEnd());
  }

  /** Ends the run here and judges what has happened. */
  public RunResult finish() {
    return conduct.thread().during(() -> new Course(this).endNow());
  }

  // Steps.

  /** Runs the next entry of the queue; false when nothing is left or the run was stopped. */
  public boolean step() {
    return !isStopped() && !engine.isIdle() && conduct.thread().during(this::fireNext);
  }

  /** Runs everything up to and including a moment after the start, and moves time there. */
  public void runUntil(Duration time) {
    runTo(time.toNanos());
    if (!isStopped() && engine.now() < time.toNanos()) {
      engine.advanceTo(time.toNanos());
    }
  }

  /**
   * Runs until so many events have happened: to the event of this number, as traces and violations
   * give it.
   *
   * @return false when the run was over before
   */
  public boolean runUntilEvent(long number) {
    runWhile(() -> recorder.events() < number);
    return recorder.events() >= number;
  }

  /** Lets so much time pass. */
  public void runFor(Duration duration) {
    runUntil(now().plus(duration));
  }

  /**
   * Runs until a node reports a fact of this class.
   *
   * @param within how long at most
   * @return the fact; empty when the time passed without one
   */
  public <F extends Fact> Optional<F> runUntil(Class<F> type, Duration within) {
    return runUntil(type, fact -> true, within);
  }

  /** Like {@link #runUntil(Class, Duration)}, for a fact that also meets a condition. */
  public <F extends Fact> Optional<F> runUntil(
      Class<F> type, Predicate<F> condition, Duration within) {
    FactWatch watch =
        new FactWatch(fact -> type.isInstance(fact) && condition.test(type.cast(fact)));
    watches.add(watch);
    long limit = engine.now() + within.toNanos();
    runWhile(() -> watch.found == null && engine.nextTime() <= limit);
    watches.remove(watch);
    return Optional.ofNullable(watch.found).map(type::cast);
  }

  /** Runs every entry that is due up to a time; time stays at the last of them. */
  void runTo(long time) {
    conduct.thread().during(() -> fireUntil(time));
  }

  /** Runs what is left of the fault phase, and moves time to its end unless the run is stopped. */
  void runFaultPhase() {
    runTo(end - 1);
    if (!isStopped()) {
      engine.advanceTo(end);
    }
  }

  /** Runs entries as long as something is so, and there are any. */
  void runWhile(BooleanSupplier condition) {
    conduct
        .thread()
        .during(() -> {
          while (condition.getAsBoolean() && !isStopped() && !engine.isIdle()) {
            fireNext();
          }
          return true;
        });
  }

  private boolean fireUntil(long time) {
    while (engine.nextTime() <= time && !isStopped()) {
      fireNext();
    }
    return true;
  }

  private boolean fireNext() {
    if (gate != null && !engine.isIdle()) {
      gate.accept(engine.nextTime());
    }
    try {
      return engine.step();
    } catch (QueueFull full) {
      recorder.exceed(full.getMessage());
      return true;
    }
  }

  /**
   * Lets somebody in before each entry of the queue, in steps and in {@link #run} alike: a debugger
   * holds the run there, and looks at it. Not every entry is an event.
   *
   * @param visitor gets the time of the entry, virtual nanoseconds
   */
  public void beforeEach(LongConsumer visitor) {
    gate = visitor;
  }

  /**
   * Goes on with the trace or the tape that the options ask for, or without it: what nobody sees
   * takes no time.
   */
  public void trace(boolean on) {
    recorder.mute(!on);
  }

  /** Has a violation or a bound ended the run? */
  public boolean isStopped() {
    return (judges.hasViolations() && (!options.keepGoing() || conduct.isUnfit()))
        || recorder.isExceeded();
  }

  // Interventions.

  /** Begins a fault now. */
  public void apply(FaultAction action) {
    faults.apply(action);
  }

  /** Stops a node. */
  public void crash(NodeId node) {
    cluster.get(node).crash();
  }

  /** Starts a node that is down. */
  public void restart(NodeId node) {
    cluster.get(node).start(0);
  }

  /** The messages on their way, by arrival. */
  public List<Flight> inFlight() {
    List<Flight> flights = new ArrayList<>();
    engine.forEachPending((event, time, sequence) -> {
      if (Engine.receiverOf(event) == network) {
        flights.add(flight(event, time, sequence));
      }
    });
    flights.sort(Comparator.comparingLong(Flight::arrives).thenComparingLong(Flight::number));
    return flights;
  }

  /** The message that arrives next, if that is what happens next. */
  Optional<Flight> nextArrival() {
    Event event = engine.next();
    return event != null && Engine.receiverOf(event) == network
        ? Optional.of(flight(event, engine.nextTime(), 0))
        : Optional.empty();
  }

  private static Flight flight(Event event, long time, long sequence) {
    Object message = event.subject;
    return new Flight(
        Network.origin(event),
        Network.destination(event).id(),
        message == null ? "" : message,
        time,
        sequence,
        event.number,
        event.cause);
  }

  /**
   * Delivers a message now, before everything else that is waiting.
   *
   * @throws IllegalArgumentException when it is no longer on its way
   */
  public void deliver(Flight flight) {
    network.deliverNow(find(flight));
  }

  /** Loses a message. */
  public void drop(Flight flight) {
    Engine.defuse(find(flight));
  }

  private Event find(Flight flight) {
    List<Event> found = new ArrayList<>();
    engine.forEachPending((event, time, sequence) -> {
      if (Engine.receiverOf(event) == network && sequence == flight.number()) {
        found.add(event);
      }
    });
    if (found.size() != 1) {
      throw new IllegalArgumentException("not on its way: " + flight);
    }
    return found.get(0);
  }

  // Views.

  /** Virtual time since the start. */
  public Duration now() {
    return Duration.ofNanos(engine.now());
  }

  /** A node's picture of itself; empty while it is down. */
  public Optional<Record> view(NodeId node) {
    return cluster.get(node).view();
  }

  /** Is the node up? */
  public boolean isUp(NodeId node) {
    return cluster.get(node).isUp();
  }

  /** The broken rules so far. */
  public List<Violation> violations() {
    return judges.violations();
  }

  /** A hash over every event, fact and operation so far. */
  public long fingerprint() {
    return recorder.fingerprint();
  }

  /** How many events there were so far. */
  public long events() {
    return recorder.events();
  }

  /**
   * A number that changes with each event, also with those of the run without faults that this one
   * is compared with. While it stays the same, one handler or one check is at work.
   */
  public long progress() {
    Simulation other = twin;
    return events() + (other == null ? 0 : other.events());
  }

  // For the course of the run.

  /** The same run from its start, without faults, and without anybody who watches or judges. */
  Simulation withoutFaults() {
    Options unwatched = Options.DEFAULT.checking(Optional.of(List.of()), List.of());
    Simulation other =
        new Simulation(
            deployment,
            settings
                .withFaults(List.of(), List.of())
                .with(Retention.SUMMARY)
                .withWarmUp(Duration.ZERO),
            options.choices().map(unwatched::choosing).orElse(unwatched));
    twin = other;
    return other;
  }

  /** How many sessions all clients have together; a client without a pool has one. */
  long sessions() {
    return settings.clients().stream()
        .mapToLong(id -> cluster.get(id).program() instanceof SessionPool<?> pool ? pool.size() : 1)
        .sum();
  }

  Deployment<?> deployment() {
    return deployment;
  }

  RunSettings settings() {
    return settings;
  }

  Options options() {
    return options;
  }

  Engine engine() {
    return engine;
  }

  Recorder recorder() {
    return recorder;
  }

  Network network() {
    return network;
  }

  Cluster cluster() {
    return cluster;
  }

  FaultInjector faults() {
    return faults;
  }

  Instruments instruments() {
    return instruments;
  }

  Levels levels() {
    return levels;
  }

  Judges judges() {
    return judges;
  }

  Conduct conduct() {
    return conduct;
  }

  @Nullable Workload workload() {
    return workload;
  }

  @Override
  public String toString() {
    return "seed " + settings.seed() + " at " + Durations.format(engine.now());
  }
}
