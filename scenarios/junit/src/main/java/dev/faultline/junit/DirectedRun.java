package dev.faultline.junit;

import dev.faultline.execution.SimulationFactory;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.StartCondition;
import dev.faultline.history.Operation;
import dev.faultline.reports.story.RequestFormatter;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Recording;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Interventions;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Prefix;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeNames;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Require;
import dev.faultline.workload.PlannedOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The simulation of a {@link DirectedTest}, and the scenario that its steps add up to. */
final class DirectedRun {
  /** The longest run, in virtual time. */
  static final Duration MAX_DURATION = Duration.ofDays(1);

  private static final Duration TICK = Duration.ofNanos(1);

  private final Scenario base;
  private final Protocols protocols;
  private final ThreadNamingTape threadName = new ThreadNamingTape();
  private final PreparedRun prepared;
  private final StepValidator validator;
  private final Simulation simulation;
  private final Interventions interventions;
  private final List<FaultAction> faults = new ArrayList<>();
  private final List<PlannedOperation> operations = new ArrayList<>();

  /** The operations that have ended, by their scheduled time, which is unique. */
  private final Map<Long, Operation> ended = new HashMap<>();

  private boolean isRunning;

  /** The length of the run; null until it is finished. */
  private @Nullable Duration duration;

  /** Starts the nodes of a scenario that has no faults and operations. */
  DirectedRun(Scenario base, Protocols protocols) {
    this.base = base;
    this.protocols = protocols;
    Scenario open =
        withoutGeneratedLoad(base)
            .edited(draft -> {
              draft.duration = MAX_DURATION.plus(TICK);
              draft.history = Optional.of(Retention.FULL);
            });
    SimulationFactory factory =
        new SimulationFactory(open, protocols, SimulationStartListener.NONE);
    this.prepared = factory.prepared();
    this.validator = new StepValidator(base, protocols, prepared);
    try (threadName) {
      this.simulation = factory.start(Options.DEFAULT.taping(threadName));
    }
    this.interventions = new Interventions(simulation);
    interventions.onOperationEnd(operation -> ended.put(operation.intended(), operation));
  }

  /** Only a recording can have clients and no operations at all. */
  private static Scenario withoutGeneratedLoad(Scenario scenario) {
    return scenario.workload().isPresent() && scenario.operations().isEmpty()
        ? scenario.edited(draft -> draft.recorded = Optional.of(new Recording("", 0)))
        : scenario;
  }

  Simulation simulation() {
    return simulation;
  }

  Interventions interventions() {
    return interventions;
  }

  StepValidator validator() {
    return validator;
  }

  Protocols protocols() {
    return protocols;
  }

  List<NodeId> servers() {
    return prepared.settings().servers();
  }

  NodeNames names() {
    return prepared.deployment().names();
  }

  // Interventions.

  /** Injects faults at one instant, and returns their ids. */
  List<String> begin(List<Effect> effects, Optional<Duration> faultLength) {
    List<FaultAction> added = new ArrayList<>();
    for (Effect effect : effects) {
      String id = effect.kind().word() + "-" + (faults.size() + added.size() + 1);
      added.add(new FaultAction(id, new StartCondition.At(nextInstant()), faultLength, effect));
    }
    validator.requireValid(added);
    faults.addAll(added);
    added.forEach(interventions::begin);
    runFor(TICK);
    return added.stream().map(FaultAction::id).toList();
  }

  /** Returns the faults that have not been ended, and whose own time has not run out. */
  List<FaultAction> activeFaults() {
    return faults.stream().filter(this::isActive).toList();
  }

  private boolean isActive(FaultAction fault) {
    return fault
        .duration()
        .filter(faultLength -> faultLength.compareTo(ageAtNextInstant(fault)) <= 0)
        .isEmpty();
  }

  private Duration ageAtNextInstant(FaultAction fault) {
    return interventions.nextInstant().minus(((StartCondition.At) fault.start()).time());
  }

  /** Ends the selected active faults at one instant. */
  void end(Predicate<FaultAction> selects) {
    requireIdle();
    faults.replaceAll(fault -> {
      if (!isActive(fault) || !selects.test(fault)) {
        return fault;
      }
      interventions.end(fault.id());
      Duration faultLength = ageAtNextInstant(fault);
      return new FaultAction(fault.id(), fault.start(), Optional.of(faultLength), fault.effect());
    });
    runFor(TICK);
  }

  PlannedOperation invoke(String client, Record operation) {
    PlannedOperation planned =
        new PlannedOperation(nextInstant(), validator.client(client), operation);
    validator.requireValid(planned);
    operations.add(planned);
    interventions.invoke(planned);
    runFor(TICK);
    return planned;
  }

  Optional<Operation> ended(PlannedOperation planned) {
    return Optional.ofNullable(ended.get(planned.at().toNanos()));
  }

  String describe(PlannedOperation planned) {
    return planned.client()
        + "'s "
        + RequestFormatter.of(protocols.service(base).orElseThrow(), planned.operation());
  }

  private Duration nextInstant() {
    requireIdle();
    return interventions.nextInstant();
  }

  private void requireIdle() {
    if (isRunning || duration != null) {
      throw new IllegalStateException(
          isRunning
              ? "a condition may only read the cluster"
              : "the test of this cluster has ended");
    }
  }

  // Time.

  void runFor(Duration length) {
    Require.notNegative("the duration", length);
    if (simulation.now().plus(length).compareTo(MAX_DURATION) > 0) {
      throw new IllegalArgumentException(
          "a directed test can last at most one day of virtual time");
    }
    advance(() -> false, length);
  }

  /**
   * @param failure what the test reports if the condition does not hold in time
   */
  void runUntil(BooleanSupplier condition, Duration timeout, String failure) {
    Duration left = MAX_DURATION.minus(simulation.now());
    Duration limit = timeout.compareTo(left) < 0 ? timeout : left;
    if (!advance(condition, limit)) {
      throw new AwaitFailedError(
          failure + " within " + NumberFormats.duration(limit.toNanos()), Optional.empty());
    }
  }

  private boolean advance(BooleanSupplier condition, Duration timeout) {
    requireIdle();
    isRunning = true;
    try (threadName) {
      boolean holds = interventions.runUntil(condition, simulation.now().plus(timeout));
      if (simulation.isStopped()) {
        throw new AwaitFailedError("the run has stopped", Optional.empty());
      }
      return holds;
    } finally {
      isRunning = false;
    }
  }

  // The end.

  /** Returns the scenario whose run has had the same events so far, and then ends. */
  Scenario scenario() {
    return withoutGeneratedLoad(
        base.edited(draft -> {
          draft.duration = duration == null ? interventions.nextInstant() : duration;
          draft.faults = faults.stream().<Fault>map(Fault.Once::new).toList();
          draft.operations = List.copyOf(operations);
        }));
  }

  /** Returns the {@link #scenario} as the prefix of a campaign. */
  Scenario prefix() {
    Scenario steps = scenario();
    Prefix prefix = new Prefix(steps.duration().minus(TICK), Optional.of(base.seed()));
    return steps.edited(draft -> draft.extensions = draft.extensions.with(prefix));
  }

  /** Ends the run, and checks its history. */
  RunResult finish() {
    // A step that the violation forestalled is still listed, and must begin before the end.
    duration = interventions.nextInstant().plus(simulation.isStopped() ? TICK : Duration.ZERO);
    try (threadName) {
      return interventions.finish();
    }
  }
}
