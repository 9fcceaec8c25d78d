package dev.faultline.simulation;

import dev.faultline.check.InvariantRunner;
import dev.faultline.check.Violation;
import dev.faultline.engine.Engine;
import dev.faultline.engine.Event;
import dev.faultline.engine.QueueFull;
import dev.faultline.fault.Cluster;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultInjector;
import dev.faultline.network.HeldMessages;
import dev.faultline.network.Network;
import dev.faultline.node.Machine;
import dev.faultline.node.World;
import dev.faultline.schedule.ScheduleRunner;
import dev.faultline.simulation.capability.FinalChecker;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Recorder;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.workload.SessionPool;
import dev.faultline.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * One simulated run. It uses no threads or static state, so many can exist in one JVM.
 *
 * <p>{@link #run} goes to the end. Protocol tests and debuggers go in steps instead: {@link #step},
 * {@link #runFor}, {@link #runUntil(Class, Duration)}, with {@link #apply} and {@link #deliver} in
 * between.
 */
@API(status = API.Status.STABLE)
public final class Simulation {
  /** The node that executes admin commands, in a system that accepts them. */
  public static final NodeId ADMINISTRATOR = NodeId.of("admin");

  private final Deployment<?> deployment;
  private final RunSettings settings;
  private final Options options;
  private final boolean hasDefaultChecks;
  private final SimulationAssembler wiring;
  private final Engine engine;
  private final Recorder recorder;
  private final InvariantRunner invariantRunner;
  private final ContractChecker contract;
  private final FaultFreeRuns faultFree;
  private final List<FactWatch> watches = new ArrayList<>();
  private @Nullable LongConsumer beforeEach;

  /** Is told of each step of the set-up; null once the run is set up. */
  private @Nullable Runnable onSetUpStep;

  /** Counts what is progress but no event: checked facts. */
  private long steps;

  private BooleanSupplier cancelled = () -> false;

  /** Whether the caller has asked for the violations or the result since the run stopped. */
  private boolean knowsWhyStopped;

  /** A pending wait for a fact that matches a predicate. */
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
   * @throws IllegalArgumentException when the settings name nodes or a service that do not exist,
   *     or list operations without a workload
   */
  public Simulation(Deployment<?> deployment, RunSettings settings, Options options) {
    this(deployment, settings, options, () -> {});
  }

  Simulation(Deployment<?> deployment, RunSettings settings, Options given, Runnable onSetUpStep) {
    if (settings.workload().isEmpty() && !settings.operations().isEmpty()) {
      throw new IllegalArgumentException(
          "listed operations need a workload, which names their service and the number of clients;"
              + " add one with RunSettings.with(WorkloadSettings)");
    }
    this.onSetUpStep = onSetUpStep;
    this.deployment = deployment;
    this.settings = settings;
    this.hasDefaultChecks = DefaultChecks.applyTo(given);
    this.options =
        hasDefaultChecks
            ? given.checking(Optional.empty(), DefaultChecks.validations(deployment, settings))
            : given;
    this.faultFree = new FaultFreeRuns(deployment, settings, options.choices());
    this.wiring = new SimulationAssembler(deployment, settings, options, this::onFact, onSetUpStep);
    this.engine = wiring.engine;
    this.recorder = wiring.recorder;
    this.invariantRunner = wiring.invariantRunner;
    this.contract = wiring.contract;
    this.beforeEach = wiring.beforeEntry();
    this.onSetUpStep = null;
  }

  private void onFact(Fact fact) {
    steps++;
    if (onSetUpStep != null) {
      onSetUpStep.run();
    }
    for (int i = 0; i < watches.size(); i++) {
      FactWatch watch = watches.get(i);
      if (watch.found == null && watch.wanted.test(fact)) {
        watch.found = fact;
      }
    }
  }

  // The whole run.

  /** Runs to the end and returns the checked result. */
  public RunResult run() {
    knowsWhyStopped = true;
    try {
      return contract.thread().during(() -> new RunPhaseDriver(this).toEnd());
    } catch (RuntimeException | Error thrown) {
      releaseNodes();
      throw thrown;
    }
  }

  /** Ends the run now and checks what has happened so far. */
  public RunResult finish() {
    knowsWhyStopped = true;
    return contract.thread().during(() -> new RunPhaseDriver(this).endNow());
  }

  // Steps.

  /** Runs the next entry of the event queue; returns false if none is left or the run stopped. */
  public boolean step() {
    return !isStopped() && !engine.isIdle() && contract.thread().during(this::fireNext);
  }

  /** Runs all events up to and including this virtual time, and advances the clock to it. */
  public void runUntil(Duration time) {
    runTo(time.toNanos());
    if (!isStopped() && engine.now() < time.toNanos()) {
      engine.advanceTo(time.toNanos());
    }
  }

  /**
   * Runs up to the event with this number, as shown in traces and violations.
   *
   * @return false when the run was over before
   */
  public boolean runUntilEvent(long number) {
    runWhile(() -> recorder.events() < number);
    return recorder.events() >= number;
  }

  /** Advances virtual time by this duration. */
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

  /** Runs all queue entries up to and including this time; the clock stays at the last entry. */
  void runTo(long time) {
    contract.thread().during(() -> fireUntil(time));
  }

  /** Runs what is left of the fault phase, and moves time to its end unless the run is stopped. */
  void runFaultPhase() {
    long end = settings.duration().toNanos();
    runTo(end - 1);
    if (!isStopped()) {
      engine.advanceTo(end);
    }
  }

  /** Runs the queue entries of the fault phase for as long as a condition holds. */
  @API(status = API.Status.INTERNAL)
  public void runFaultPhaseWhile(BooleanSupplier condition) {
    long end = settings.duration().toNanos();
    runWhile(() -> engine.nextTime() < end && condition.getAsBoolean());
  }

  /** Runs entries of the event queue while the condition holds and the queue is not empty. */
  void runWhile(BooleanSupplier condition) {
    contract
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
    if (cancelled.getAsBoolean()) {
      releaseNodes();
      throw new IllegalStateException("the run was cancelled");
    }
    if (engine.nextTime() > engine.now()) {
      wiring.metrics.endInstant();
    }
    if (beforeEach != null && !engine.isIdle()) {
      beforeEach.accept(engine.nextTime());
    }
    try {
      return engine.step();
    } catch (QueueFull full) {
      recorder.exceed(full.getMessage());
      return true;
    }
  }

  /**
   * Sets a callback that runs before each queue entry, both when stepping and in {@link #run}. A
   * debugger uses it to pause and inspect the run. Not every entry is an event.
   *
   * @param visitor gets the time of the entry, virtual nanoseconds
   */
  public void beforeEach(LongConsumer visitor) {
    LongConsumer own = wiring.beforeEntry();
    beforeEach = own == null ? visitor : own.andThen(visitor);
  }

  /** Turns the trace or trace listener of the options on or off; while off, it costs no time. */
  public void trace(boolean on) {
    recorder.mute(!on);
  }

  /** Returns whether a violation or an event limit has ended the run. */
  public boolean isStopped() {
    return (invariantRunner.hasViolations() && (!options.keepGoing() || contract.setUpFailed()))
        || recorder.isExceeded();
  }

  // Interventions.

  /** Injects a fault now. */
  public void apply(FaultAction action) {
    wiring.faults.apply(action);
  }

  /** Crashes a node, as a power loss does. */
  public void crash(NodeId node) {
    wiring.cluster.get(node).crash();
  }

  /** Starts a node that is down. */
  public void restart(NodeId node) {
    wiring.cluster.get(node).start(0);
  }

  /**
   * Returns the in-flight messages in order of arrival. Under a schedule they are in the order of
   * sending, and their time of arrival is {@link Long#MAX_VALUE}.
   */
  public List<InFlightMessage> inFlight() {
    if (wiring.schedule.isPresent()) {
      return wiring.schedule.get().inFlight().stream().map(Simulation::flight).toList();
    }
    List<InFlightMessage> flights = new ArrayList<>();
    engine.forEachPending((event, time, sequence) -> {
      if (wiring.network.isArrival(event)) {
        flights.add(flight(event, time, sequence));
      }
    });
    flights.sort(
        Comparator.comparingLong(InFlightMessage::arrives)
            .thenComparingLong(InFlightMessage::number));
    return flights;
  }

  /** Returns the message that the next queue entry delivers; empty if it is no message arrival. */
  Optional<InFlightMessage> nextArrival() {
    Event event = engine.next();
    return event != null && wiring.network.isArrival(event)
        ? Optional.of(flight(event, engine.nextTime(), 0))
        : Optional.empty();
  }

  private static InFlightMessage flight(HeldMessages.Held held) {
    return new InFlightMessage(
        held.from().id(),
        held.to().id(),
        held.content(),
        Long.MAX_VALUE,
        held.number(),
        held.number(),
        held.cause());
  }

  private static InFlightMessage flight(Event event, long time, long sequence) {
    Object message = event.subject;
    return new InFlightMessage(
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
  public void deliver(InFlightMessage flight) {
    wiring.network.deliverNow(find(flight));
  }

  /** Drops an in-flight message. */
  public void drop(InFlightMessage flight) {
    Engine.defuse(find(flight));
  }

  private Event find(InFlightMessage flight) {
    if (wiring.schedule.isPresent()) {
      throw new IllegalArgumentException(
          "only a step of the schedule can deliver or drop a message");
    }
    List<Event> found = new ArrayList<>();
    engine.forEachPending((event, time, sequence) -> {
      if (wiring.network.isArrival(event) && sequence == flight.number()) {
        found.add(event);
      }
    });
    if (found.size() != 1) {
      throw new IllegalArgumentException("the message is not in flight: " + flight);
    }
    return found.get(0);
  }

  // Views.

  /** Returns the virtual time since the start. */
  public Duration now() {
    return Duration.ofNanos(engine.now());
  }

  /**
   * Returns a snapshot of a node's state; empty while it is down.
   *
   * @throws IllegalStateException if a handler's exception has stopped a run with the default
   *     checks, and the caller has asked for neither its {@link #violations} nor its result. A test
   *     that asserts only on states would otherwise pass
   */
  public Optional<Record> view(NodeId node) {
    if (hasDefaultChecks && !knowsWhyStopped && isStopped()) {
      for (Violation violation : invariantRunner.violations()) {
        if (violation.check().equals(Violation.EXCEPTION)) {
          throw new IllegalStateException(
              "the run stopped at "
                  + Durations.format(violation.time())
                  + ": "
                  + violation.message()
                  + violation.stack().map("\n"::concat).orElse(""));
        }
      }
    }
    return wiring.cluster.get(node).view();
  }

  /** Returns whether the node is running or paused, as opposed to down. */
  public boolean isUp(NodeId node) {
    return wiring.cluster.get(node).isUp();
  }

  /** Returns the violations found so far. */
  public List<Violation> violations() {
    knowsWhyStopped |= isStopped();
    return invariantRunner.violations();
  }

  /** Returns the hash of every event, fact and operation so far. */
  public long fingerprint() {
    return recorder.fingerprint();
  }

  /** Returns the number of events so far. */
  public long events() {
    return recorder.events();
  }

  /**
   * Returns a counter for hang detection. It advances with each event and each checked fact of this
   * run or of its fault-free baseline, so it is constant only while one handler or check is
   * executing.
   */
  public long progress() {
    return events() + steps + faultFree.progress();
  }

  /** Returns whether an operation of a client has succeeded so far. */
  @API(status = API.Status.INTERNAL)
  public boolean hasSuccessfulOperation() {
    return wiring.workload != null && wiring.workload.ledger().anySucceeded();
  }

  /** Returns how many operations have been due so far. */
  @API(status = API.Status.INTERNAL)
  public long scheduledOperations() {
    return wiring.workload == null ? 0 : wiring.workload.ledger().scheduledCount();
  }

  /** Returns whether the result will have a history, which a check may need in any case. */
  @API(status = API.Status.INTERNAL)
  public boolean keepsHistory() {
    return wiring.metrics.keepsHistory();
  }

  /** Ends a run whose result is not needed, and releases what its nodes hold. */
  @API(status = API.Status.INTERNAL)
  public void abandon() {
    releaseNodes();
  }

  /**
   * Makes this run and its baseline throw an {@link IllegalStateException} at their next event once
   * the condition holds.
   */
  @API(status = API.Status.INTERNAL)
  public void cancelWhen(BooleanSupplier condition) {
    cancelled = condition;
    faultFree.cancelWhen(condition);
  }

  // For the phases of the run.

  Machine<?> addFinalCheck(FinalChecker<?> checker) {
    return wiring.addFinalCheck(checker);
  }

  Optional<ScheduleRunner> schedule() {
    return wiring.schedule;
  }

  FaultFreeRuns faultFree() {
    return faultFree;
  }

  /** Releases what the nodes of this run and of its baseline hold outside the simulation. */
  void releaseNodes() {
    wiring.releaseNodes();
    faultFree.release();
  }

  /** Returns the total number of client sessions; a client without a pool has one. */
  long sessions() {
    return settings.clients().stream()
        .mapToLong(
            id -> wiring.cluster.get(id).program() instanceof SessionPool<?> pool ? pool.size() : 1)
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

  boolean hasDefaultChecks() {
    return hasDefaultChecks;
  }

  Engine engine() {
    return engine;
  }

  Recorder recorder() {
    return recorder;
  }

  Network network() {
    return wiring.network;
  }

  Cluster cluster() {
    return wiring.cluster;
  }

  FaultInjector faults() {
    return wiring.faults;
  }

  World world() {
    return wiring.world;
  }

  RunMetrics metrics() {
    return wiring.metrics;
  }

  GaugeAggregator gauges() {
    return wiring.gauges;
  }

  InvariantRunner judges() {
    return invariantRunner;
  }

  ContractChecker contract() {
    return contract;
  }

  @Nullable Workload workload() {
    return wiring.workload;
  }

  @Override
  public String toString() {
    return "seed " + settings.seed() + " at " + Durations.format(engine.now());
  }
}
