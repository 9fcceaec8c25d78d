package dev.faultline.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Violation;
import dev.faultline.disk.DiskSettings;
import dev.faultline.fault.AdminRequest;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FactTrigger;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultSpan;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.history.Operation;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.InFlightMessage;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.Fact;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.trace.TraceEntry.Sent;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A test fixture that drives a simulation step by step. Messages take 1 ms and syncs 0.5 ms, and
 * only scripted faults and operations occur. All times are in milliseconds.
 *
 * @param <S> the subclass for one protocol, which adds its own steps
 */
public abstract class SteppedSimulationFixture<S extends SteppedSimulationFixture<S>> {
  private static final Duration AWAIT_TIMEOUT = Duration.ofSeconds(10);

  private final String service;
  private final List<NodeId> servers;
  private final List<PlannedOperation> operations = new ArrayList<>();
  private final List<FaultAction> planned = new ArrayList<>();
  private final List<TraceEntry> trace = new ArrayList<>();
  private int clients = 1;
  private int spares;
  private int faults;
  private DiskSettings disk = DiskSettings.DEFAULT;
  private Simulation simulation;

  /**
   * @param service what clients use
   */
  protected SteppedSimulationFixture(String service, int servers) {
    this.service = service;
    this.servers = named(1, servers);
  }

  private static List<NodeId> named(int first, int last) {
    return IntStream.rangeClosed(first, last).mapToObj(i -> NodeId.of("n" + i)).toList();
  }

  @SuppressWarnings("unchecked")
  private S self() {
    return (S) this;
  }

  // The system.

  /** Returns the system under test. */
  protected abstract Deployment<?> system();

  protected final List<NodeId> servers() {
    return servers;
  }

  /** Returns a majority budget, for subclasses that implement {@link Deployment}. */
  public FaultBudget budget() {
    return FaultBudget.majority(servers.size());
  }

  /** Throws, because scripted runs have no recovery phase; for subclasses that are deployments. */
  public Recovery recovery() {
    throw new UnsupportedOperationException(
        "SteppedSimulationFixture does not support a recovery phase");
  }

  // Setup.

  /** Sets the minimum number of clients; more are added if scheduled operations need them. */
  public S clients(int count) {
    clients = count;
    return self();
  }

  public S spares(int count) {
    spares = count;
    return self();
  }

  public S disk(DiskSettings settings) {
    disk = settings;
    return self();
  }

  /** Makes a crash lose all unsynced writes. */
  public S strictDisk() {
    return disk(new DiskSettings(DiskSettings.DEFAULT.sync(), new Share(1), false, true));
  }

  /** Schedules a client's operation at a time after the start. */
  public S at(double millis, String client, Record operation) {
    operations.add(new PlannedOperation(duration(millis), NodeId.of(client), operation));
    return self();
  }

  /** Injects a fault when a server reports its n-th fact of a class. */
  public S when(Class<? extends Fact> fact, String server, int nth, Effect effect) {
    StartCondition anchor =
        new StartCondition.OnEvent(
            new FactTrigger(fact.getSimpleName()),
            Optional.of(NodeId.of(server)),
            nth,
            Duration.ZERO);
    planned.add(new FaultAction("planned" + planned.size(), anchor, Optional.empty(), effect));
    return self();
  }

  public S begin() {
    Deployment<?> system = system();
    Options invariants = Options.DEFAULT.checking(Optional.of(system.invariants()), List.of());
    simulation = new Simulation(system, settings(), invariants.keepGoing(true).tracing(trace::add));
    return self();
  }

  private RunSettings settings() {
    long busy = operations.stream().map(PlannedOperation::client).distinct().count();
    WorkloadSettings workload =
        new WorkloadSettings(
            service,
            Math.max(clients, (int) busy),
            Optional.empty(),
            new WorkloadSettings.Keys(1, WorkloadSettings.Popularity.UNIFORM),
            new TreeMap<>(),
            Duration.ofSeconds(30));
    return RunSettings.calm(1, Duration.ofSeconds(100), servers)
        .withSpares(named(servers.size() + 1, servers.size() + spares))
        .with(disk)
        .with(workload)
        .replaying(planned, operations)
        .with(HealingPolicy.NONE);
  }

  private static Duration duration(double millis) {
    return Duration.ofNanos((long) (millis * 1e6));
  }

  // Steps.

  public S runFor(double millis) {
    simulation.runFor(duration(millis));
    return self();
  }

  public S runUntil(double millis) {
    simulation.runUntil(duration(millis));
    return self();
  }

  /** Runs until a server reports a new fact of this class. */
  public S await(String server, Class<? extends Fact> type) {
    int seen = facts(server, type).size();
    Duration limit = simulation.now().plus(AWAIT_TIMEOUT);
    while (facts(server, type).size() == seen) {
      assertThat(simulation.step() && simulation.now().compareTo(limit) < 0)
          .as("%s reports %s", server, type.getSimpleName())
          .isTrue();
    }
    return self();
  }

  public S crash(String... names) {
    Stream.of(names).map(NodeId::of).forEach(simulation::crash);
    return self();
  }

  public S restart(String... names) {
    Stream.of(names).map(NodeId::of).forEach(simulation::restart);
    return self();
  }

  /** Crashes a server, wipes its disk, and restarts it after a millisecond. */
  public S wipe(String server) {
    return apply(1, new Effect.Crash(only(server), true));
  }

  public S slowDisk(double millis, String server, double factor) {
    return apply(millis, new Effect.SlowDisk(only(server), factor));
  }

  /** Partitions the nodes into groups for a time: {@code "n1 c1", "n2 n3"}. */
  public S cut(double millis, String... groups) {
    List<List<NodeId>> sides =
        Stream.of(groups)
            .map(group -> Stream.of(group.split(" ")).map(NodeId::of).toList())
            .toList();
    return apply(millis, new Effect.Partition(new Cut.Groups(sides)));
  }

  /** Drops all in-flight messages from a server. */
  public S dropFrom(String server) {
    for (InFlightMessage flight : simulation.inFlight()) {
      if (flight.from().name().equals(server)) {
        simulation.drop(flight);
      }
    }
    return self();
  }

  /** Drops the next message of a type to each of these servers. */
  public S lose(Class<?> type, String from, String... to) {
    for (String receiver : to) {
      message(10_000, new Effect.Fate.Drop(), from, receiver, type);
    }
    return self();
  }

  /** Delays the next message of a type from one node to another. */
  public S delay(long millis, Class<?> type, String from, String to) {
    return message(10_000, new Effect.Fate.Delay(Duration.ofMillis(millis)), from, to, type);
  }

  /** Injects a fault into the next message of a type from one node to another. */
  public S message(double millis, Effect.Fate fate, String from, String to, Class<?> type) {
    return apply(
        millis,
        new Effect.MessageFault(
            fate,
            LinkEnd.of(NodeId.of(from)),
            LinkEnd.of(NodeId.of(to)),
            Optional.of(type.getSimpleName()),
            1));
  }

  /** Issues an admin command, which is retried for this long. */
  public S order(double millis, AdminRequest ask, String... targets) {
    List<NodeId> named = Stream.of(targets).map(NodeId::of).toList();
    return apply(millis, new Effect.Order(ask, new Target.Named(named)));
  }

  public S apply(double millis, Effect effect) {
    StartCondition now = new StartCondition.At(simulation.now());
    Optional<Duration> duration = Optional.of(duration(millis));
    simulation.apply(new FaultAction("fault" + faults++, now, duration, effect));
    return self();
  }

  private static Target only(String server) {
    return new Target.Named(List.of(NodeId.of(server)));
  }

  // Observations.

  public long nanos() {
    return simulation.now().toNanos();
  }

  public long millis() {
    return simulation.now().toMillis();
  }

  protected Record viewOf(String server) {
    return simulation.view(NodeId.of(server)).orElseThrow();
  }

  public List<TraceEntry> trace() {
    return trace;
  }

  /** Returns the facts of a class that any node reported. */
  public <F extends Fact> List<F> facts(Class<F> type) {
    return reported(type).map(entry -> type.cast(entry.fact())).toList();
  }

  /** Returns the facts of a class that a server reported. */
  public <F extends Fact> List<F> facts(String server, Class<F> type) {
    return reported(type)
        .filter(entry -> entry.node().name().equals(server))
        .map(entry -> type.cast(entry.fact()))
        .toList();
  }

  /** Returns the nodes that reported facts of a class, in order. */
  public List<String> reporters(Class<? extends Fact> type) {
    return reported(type).map(entry -> entry.node().name()).toList();
  }

  /** Returns the times of the facts of a class, in virtual nanoseconds. */
  public List<Long> times(Class<? extends Fact> type) {
    return reported(type).map(TraceEntry::time).toList();
  }

  private Stream<Reported> reported(Class<? extends Fact> type) {
    return trace.stream()
        .filter(Reported.class::isInstance)
        .map(Reported.class::cast)
        .filter(entry -> type.isInstance(entry.fact()));
  }

  /** Returns the number of messages sent, by type. */
  public Map<String, Long> sent() {
    return trace.stream()
        .filter(Sent.class::isInstance)
        .map(entry -> ((Sent) entry).type())
        .collect(Collectors.groupingBy(type -> type, TreeMap::new, Collectors.counting()));
  }

  public List<String> violated() {
    return simulation.violations().stream().map(Violation::check).distinct().toList();
  }

  /** Finishes the run and returns all operations. */
  public List<Operation> history() {
    return simulation.finish().history();
  }

  /** Finishes the run and returns the labels of its faults and admin commands. */
  public List<String> labels() {
    return simulation.finish().faults().stream().map(FaultSpan::label).toList();
  }
}
