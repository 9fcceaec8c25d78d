package dev.faultline.campaign.shrink;

import dev.faultline.fault.FaultAction;
import dev.faultline.fault.StartCondition;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.workload.Arrivals;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Shrinks a scenario whose operations are generated from a workload. It reduces the duration,
 * servers, load, faults and settings, and keeps the operations generated.
 */
final class WorkloadShrinkPasses {
  private static final List<Integer> DIVISORS = List.of(100, 10, 2);
  private static final Duration SHORTEST = Duration.ofMillis(100);

  private WorkloadShrinkPasses() {}

  /**
   * Applies a pass to a copy of the scenario that has only what detects its failure.
   *
   * @return empty if that copy does not fail in the same way
   */
  static Optional<ScenarioWithResult> apply(
      ShrinkPass pass, Scenario failing, FailureToPreserve failure, ShrinkCandidateRunner runner) {
    Scenario bare =
        endingAt(failing, failing.duration())
            .edited(draft -> {
              draft.recorded = Optional.empty();
              draft.fuzz = Optional.empty();
              draft.found = Optional.empty();
              draft.expect = new Expectation.Pass();
              draft.checks = failure.among(failing);
            });
    ScenarioWriter writer = new ScenarioWriter(runner.protocols());
    return runner
        .attempt(bare)
        .map(start -> pass.shrink(start, runner))
        .map(light -> runner.attempt(writer.withUsualIds(light.scenario())).orElse(light));
  }

  /** Returns a pass that repeats all reductions until none helps, shortening the run first. */
  static ShrinkPass passes(SettingsShrinker settings, Protocols protocols) {
    return FixedPointPass.of(
        new FirstFailingCandidatePass(WorkloadShrinkPasses::shorter),
        new FirstFailingCandidatePass(WorkloadShrinkPasses::fewerServers),
        new FirstFailingCandidatePass(WorkloadShrinkPasses::simplerLoad),
        faultRemoval(),
        new FirstFailingCandidatePass(
            scenario -> ServerCountShrinker.fewerInOtherTiers(scenario, protocols)),
        new FirstFailingCandidatePass(scenario ->
            settings.simpler(scenario).stream().filter(other -> other.workload().isPresent())));
  }

  /** Returns a pass that reduces only the faults and the duration, removing faults first. */
  static ShrinkPass faultPasses(ScenarioCostFunction cost) {
    return FixedPointPass.of(
        faultRemoval(),
        new FirstFailingCandidatePass(WorkloadShrinkPasses::shorter),
        new GreedyShrinkPass(FaultWeakener::neighbours, cost),
        new GreedyShrinkPass(TimestampRoundingPass::shorterFaults, cost));
  }

  static ShrinkPass faultRemoval() {
    return new ChunkRemovalPass<>(
        Scenario::faults, WorkloadShrinkPasses::withFaults, Integer.MAX_VALUE);
  }

  private static Scenario withFaults(Scenario scenario, List<Fault> faults) {
    return scenario.edited(draft -> draft.faults = faults);
  }

  /** Returns shorter copies of the scenario, with the fault times unchanged or scaled to match. */
  private static Stream<Scenario> shorter(Scenario scenario) {
    return DIVISORS.stream()
        .filter(by -> scenario.duration().dividedBy(by).compareTo(SHORTEST) >= 0)
        .flatMap(by ->
            Stream.of(scenario, compressed(scenario, by))
                .map(each -> endingAt(each, divideRoundingUp(scenario.duration(), by))));
  }

  private static Scenario compressed(Scenario scenario, int by) {
    return scenario.edited(draft -> {
      draft.measure = Optional.empty();
      draft.faults =
          draft.faults.stream()
              .map(fault ->
                  fault instanceof Fault.Once(FaultAction action)
                      ? new Fault.Once(compressed(action, by))
                      : fault)
              .toList();
    });
  }

  private static FaultAction compressed(FaultAction action, int by) {
    FaultAction brief =
        ScenarioEditor.lasting(
            action, action.duration().map(length -> divideRoundingUp(length, by)));
    return action.start() instanceof StartCondition.At(Duration time)
        ? ScenarioEditor.at(brief, divideRoundingUp(time, by))
        : brief;
  }

  /** Divides a time, and rounds up to whole milliseconds. */
  private static Duration divideRoundingUp(Duration time, int by) {
    return Duration.ofMillis(Math.ceilDiv(time.toNanos(), by * 1_000_000L));
  }

  /** Returns a copy with another duration, without the faults that would start later. */
  static Scenario endingAt(Scenario scenario, Duration end) {
    return scenario.edited(draft -> {
      draft.duration = end;
      draft.faults =
          draft.faults.stream()
              .filter(fault ->
                  !(fault instanceof Fault.Once(FaultAction action))
                      || ScenarioEditor.time(action).compareTo(end) < 0)
              .toList();
    });
  }

  /** Returns copies with fewer servers, and a rate lowered to match so that no overload arises. */
  private static Stream<Scenario> fewerServers(Scenario scenario) {
    List<NodeId> servers = scenario.system().firstTier();
    WorkloadSettings load = scenario.workload().orElseThrow();
    return ServerCountShrinker.counts(1, servers.size())
        .map(count ->
            with(
                ServerCountShrinker.keeping(scenario, servers, count),
                scaled(load, (double) count / servers.size())));
  }

  private static Stream<Scenario> simplerLoad(Scenario scenario) {
    WorkloadSettings load = scenario.workload().orElseThrow();
    return Stream.of(
            simplerArrivals(load, scenario.duration()),
            DIVISORS.stream().map(by -> scaled(load, 1.0 / by)),
            ServerCountShrinker.counts(1, load.clients()).map(load::withClients))
        .flatMap(all -> all)
        .filter(other -> !other.equals(load))
        .map(other -> with(scenario, other));
  }

  /** Returns workloads with random arrivals at the same mean rate, or fewer listed arrivals. */
  private static Stream<WorkloadSettings> simplerArrivals(WorkloadSettings load, Duration end) {
    Stream<WorkloadSettings> random =
        load.rate().stream().map(rate -> at(load, rate, Optional.empty()));
    if (!(load.arrivals().orElse(null) instanceof Arrivals.Times(List<Duration> times))) {
      return random;
    }
    int due = (int) times.stream().filter(time -> time.compareTo(end) < 0).count();
    Rate mean = wholeRate(Math.min(1, (double) due / end.toNanos()) * 1e9);
    return Stream.concat(
        load.rate().isPresent() ? random : Stream.of(at(load, mean, Optional.empty())),
        Stream.of(due / 2, due)
            .filter(count -> count > 0)
            .map(count ->
                load.withArrivals(load.rate(), new Arrivals.Times(times.subList(0, count)))));
  }

  private static WorkloadSettings scaled(WorkloadSettings load, double factor) {
    return load.rate()
        .filter(rate -> rate.perSecond() > 1)
        .map(rate -> at(load, wholeRate(rate.perSecond() * factor), load.arrivals()))
        .orElse(load);
  }

  private static Rate wholeRate(double perSecond) {
    return new Rate(Math.max(1, Math.floor(perSecond)));
  }

  private static WorkloadSettings at(
      WorkloadSettings load, Rate rate, Optional<Arrivals> arrivals) {
    return new WorkloadSettings(
        load.service(),
        load.clients(),
        Optional.of(rate),
        load.keys(),
        load.mix(),
        load.timeout(),
        load.open(),
        arrivals,
        load.think(),
        load.work());
  }

  private static Scenario with(Scenario scenario, WorkloadSettings load) {
    return scenario.edited(draft -> draft.workload = Optional.of(load));
  }
}
