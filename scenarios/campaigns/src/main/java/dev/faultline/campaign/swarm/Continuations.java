package dev.faultline.campaign.swarm;

import dev.faultline.execution.SimulationFactory;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.StartCondition;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioValidator;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.simulation.Interventions;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Prefix;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.Durations;
import dev.faultline.values.Lazy;
import dev.faultline.values.NodeId;
import dev.faultline.workload.FinalReadPlan;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The scenarios of a campaign with a {@link Prefix}. Each repeats the base's own run up to the end
 * of the prefix, and then has the faults and operations that swarm testing draws for its seed.
 */
final class Continuations implements LongFunction<Scenario> {
  private static final Duration TICK = Duration.ofNanos(1);

  /** The share of a continuation after which the prefix's faults end at the earliest. */
  private static final double EARLIEST_END = 0.001;

  /** How often each client may read what the prefix wrote. */
  private static final int READ_ROUNDS = 4;

  private final Scenario base;
  private final Prefix prefix;
  private final LongFunction<Scenario> draws;
  private final Protocols protocols;
  private final ProbeRunner probes;
  private final Supplier<RunResult> ownRun;

  /**
   * @param draws returns the scenario that a seed would have without the prefix
   */
  Continuations(
      Scenario base, LongFunction<Scenario> draws, Protocols protocols, ProbeRunner probes) {
    Prefix stated = base.prefix().orElseThrow();
    requireUsable(base, stated);
    this.base = base;
    this.prefix = new Prefix(stated.until(), stated.seed().or(() -> Optional.of(base.seed())));
    this.draws = draws;
    this.protocols = protocols;
    this.probes = probes;
    this.ownRun = new Lazy<>(() -> runUntil(base, 0, stated.until()));
  }

  private static void requireUsable(Scenario base, Prefix prefix) {
    if (prefix.until().compareTo(base.duration()) >= 0) {
      throw new ScenarioException(
          base.name()
              + ": prefix.until: expected a time before the end of the run, "
              + Durations.format(base.duration()));
    }
    if (base.fuzz().filter(fuzz -> fuzz.keep().contains(Kept.FAULTS)).isPresent()) {
      throw new ScenarioException(
          base.name()
              + ": fuzz.keep: expected no 'faults', because 'prefix' decides which are kept");
    }
  }

  /** Keeps all that the prefix depends on, and leaves its faults and operations to this class. */
  static PinnedScenarioSections pin(Scenario base, List<Kept> listed) {
    Scenario calm =
        base.edited(draft -> {
          draft.recorded = Optional.empty();
          draft.faults = List.of();
          draft.operations = List.of();
        });
    Stream<Kept> needed = Stream.of(Kept.SYSTEM, Kept.NETWORK, Kept.DISK, Kept.CLOCKS);
    return new PinnedScenarioSections(
        calm, Stream.concat(needed, listed.stream()).distinct().toList(), Optional.empty());
  }

  @Override
  public Scenario apply(long seed) {
    Scenario drawn = draws.apply(seed);
    SeededRandom random = SeededRandom.of("continuation", seed);
    List<Fault> kept =
        ownRun.get().actions().stream()
            .<Fault>map(fault -> new Fault.Once(withEnd(fault, drawn.duration(), random)))
            .toList();
    List<PlannedOperation> operations = operations(drawn, random.at("reads"));
    Scenario calm =
        drawn.edited(draft -> {
          draft.extensions = draft.extensions.without(Prefix.class).with(prefix);
          draft.duration = start().plus(drawn.duration());
          draft.system = base.system();
          draft.workload = base.workload();
          draft.operations = operations;
          draft.faults = kept;
        });
    return withValid(calm, laterFaults(drawn, kept).toList());
  }

  /** Adds the drawn faults, except those that the loader refuses beside the prefix's. */
  private Scenario withValid(Scenario scenario, List<Fault> faults) {
    Scenario faulty =
        scenario.edited(
            draft -> draft.faults = Stream.concat(draft.faults.stream(), faults.stream()).toList());
    if (new ScenarioValidator(protocols).acceptsCombination(faulty)) {
      return faulty;
    }
    int half = faults.size() / 2;
    return half == 0
        ? scenario
        : withValid(
            withValid(scenario, faults.subList(0, half)), faults.subList(half, faults.size()));
  }

  private Duration start() {
    return prefix.until().plus(TICK);
  }

  /** Runs without checks, with other unique values than so many earlier operations have. */
  private RunResult runUntil(Scenario scenario, long earlier, Duration end) {
    Scenario listed = scenario.keeping(Retention.FULL);
    return probes.run(listener -> {
      Simulation simulation =
          SimulationFactory.withoutChecks(listed, protocols, listener)
              .start(Options.DEFAULT.checking(Optional.of(List.of()), List.of()));
      new Interventions(simulation).generateAfter(earlier);
      simulation.runUntil(end);
      return simulation.finish();
    });
  }

  /** Gives a fault that the prefix leaves active a random end, so that seeds test its recovery. */
  private FaultAction withEnd(FaultAction fault, Duration rest, SeededRandom random) {
    if (fault.duration().isPresent()
        || fault.effect().kind().isAdminCommand()
        || !(fault.start() instanceof StartCondition.At(Duration begin))) {
      return fault;
    }
    Duration end = start().plus(random.at(fault.id()).multipleOf(rest, EARLIEST_END, 1));
    return new FaultAction(
        fault.id(), fault.start(), Optional.of(end.minus(begin)), fault.effect());
  }

  /** A scenario either lists or generates its operations, so a run without faults lists them. */
  private List<PlannedOperation> operations(Scenario drawn, SeededRandom random) {
    Scenario calm =
        drawn.edited(draft -> {
          draft.faults = List.of();
          draft.extensions = draft.extensions.without(Prefix.class);
        });
    Stream<PlannedOperation> later =
        Stream.concat(
                runUntil(calm, ownRun.get().operations().size(), drawn.duration().minus(TICK))
                    .operations()
                    .stream(),
                readsOfPrefix(drawn.duration(), random))
            .sorted(Comparator.comparing(PlannedOperation::at))
            .map(each ->
                new PlannedOperation(start().plus(each.at()), each.client(), each.operation()));
    return Stream.concat(ownRun.get().operations().stream(), later).toList();
  }

  /** The generated load has keys of its own, and would never notice the loss of these values. */
  private Stream<PlannedOperation> readsOfPrefix(Duration rest, SeededRandom random) {
    List<NodeId> clients =
        ScenarioNodes.numbered("c", base.workload().map(WorkloadSettings::clients).orElse(0));
    List<List<Record>> plan =
        protocols
            .service(base)
            .map(service -> FinalReadPlan.of(service, ownRun.get().history(), clients.size()))
            .orElse(List.of());
    List<PlannedOperation> reads = new ArrayList<>();
    for (int client = 0; client < plan.size(); client++) {
      for (Record read : plan.get(client)) {
        for (int round = 0; round < READ_ROUNDS; round++) {
          long nanos = (long) (random.at("time", reads.size()).uniform() * (double) rest.toNanos());
          reads.add(new PlannedOperation(Duration.ofNanos(nanos), clients.get(client), read));
        }
      }
    }
    return reads.stream();
  }

  /** The drawn faults were budgeted for the initial members, with all their disks. */
  private Stream<Fault> laterFaults(Scenario drawn, List<Fault> kept) {
    boolean hasLastingChange = kept.stream().anyMatch(Continuations::changesMembersOrDisks);
    return drawn.faults().stream()
        .filter(fault -> !hasLastingChange || !changesMembersOrDisks(fault))
        .map(fault -> FaultTimes.shifted(fault, start()))
        .map(fault -> fault.named("later-" + fault.id()));
  }

  private static boolean changesMembersOrDisks(Fault fault) {
    FaultKind kind = fault.effect().kind();
    return kind == FaultKind.WIPE || kind.isAdminCommand();
  }
}
