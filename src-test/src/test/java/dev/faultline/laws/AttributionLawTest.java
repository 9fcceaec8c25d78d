package dev.faultline.laws;

import static dev.faultline.laws.CoreSystem.pick;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.fault.FaultKind;
import dev.faultline.history.OperationClass;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.ImpactReport;
import dev.faultline.metrics.TimeSinceFault;
import dev.faultline.metrics.UnexplainedLoss;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A fault is charged only with what it caused, and the start-up with nothing. */
@Tag("system")
class AttributionLawTest {

  /**
   * In the listed seeds, the time of a harmless fault would make a stall an outage, move the end of
   * a dip, make a backlog grow, take a late collapse, or hide a brief dip. In 14 000 399, a second
   * crash empties the queue of the first. In the last three, it would take a loss of the recovery
   * phase, make a slow system stalled, or decide whether a long outage is a stall.
   */
  static Stream<CoreScenario> scenarios() {
    return Stream.concat(
            CoreScenario.sample(20),
            LongStream.of(
                    3_000_142,
                    3_000_262,
                    5_000_089,
                    5_000_399,
                    5_000_764,
                    5_001_114,
                    5_001_450,
                    7_001_494,
                    9_000_074,
                    14_000_399,
                    18_000_080,
                    18_000_669,
                    31_000_773)
                .mapToObj(CoreScenario::draw))
        .map(all -> all.withFaults(all.faults().subList(0, 1)));
  }

  /** The run without the fault is simulated here, so that the product's baseline is tested too. */
  @ParameterizedTest
  @MethodSource("scenarios")
  void aFaultLosesWhatTheRunWithoutItDoesNot(CoreScenario scenario) {
    String lossy = "network={ tcp: false, loss: " + (scenario.seed() % 2 == 0 ? "0%" : "3%") + " }";
    RunResult with = Scenarios.run(scenario.load(lossy));
    RunResult without = Scenarios.run(scenario.withFaults(List.of()).load(lossy));
    long background = lost(without);
    long caused = lost(with) - background;
    // The two runs lose different messages, so their counts differ by chance.
    long noise = Math.round(4 * Math.sqrt(2.0 * background));

    long charged = with.impacts().stream().mapToLong(FaultImpact::lost).sum();

    assertThat(charged).as(scenario.yaml() + lossy).isBetween(0L, Math.max(0, caused + noise));
  }

  /**
   * The second fault begins in the first one's dip, or soon after it. Losses that follow the first
   * too late to be charged to it are not charged to the second either.
   */
  @ParameterizedTest
  @MethodSource("scenarios")
  void theLossesOfTwoFaultsAddUpToThoseOfTheRun(CoreScenario scenario) {
    RandomGenerator random = new SplittableRandom(~scenario.seed());
    int first = random.nextInt(3_000, 4_000);
    CoreScenario both =
        scenario.withFaults(
            List.of(
                CoreScenario.fault(random, scenario.setup(), first),
                CoreScenario.fault(random, scenario.setup(), first + random.nextInt(300, 5_000))));

    CoreScenario alone = both.withFaults(both.faults().subList(0, 1));
    RunResult withFirst = Scenarios.run(alone.load("network.loss=0%"));
    // The first fault may cause an overload, to which the next law's exception applies.
    boolean overloads = !withFirst.traffic().serviceLevels().growingBacklogs().isEmpty();
    assertThatLossesAddUp(
        both,
        run ->
            unexplained(withFirst)
                + (overloads ? run.traffic().classes().of(OperationClass.OPEN_AT_END) : 0));
  }

  /**
   * A fault that less than doubles a backlog is not charged with what it leaves open at the end.
   */
  @ParameterizedTest
  @MethodSource("dev.faultline.laws.CoreScenario#overloads")
  void theLossesOfAnOverloadAndALaterFaultAddUpToo(CoreScenario scenario) {
    RandomGenerator random = new SplittableRandom(~scenario.seed());
    String later = CoreScenario.fault(random, scenario.setup(), random.nextInt(4_000, 11_000));

    assertThatLossesAddUp(
        scenario.withFaults(List.of(scenario.faults().getFirst(), later)).withSeconds(24),
        run -> run.traffic().classes().of(OperationClass.OPEN_AT_END));
  }

  private static void assertThatLossesAddUp(CoreScenario both, ToLongFunction<RunResult> mayLack) {
    RunResult run = Scenarios.run(both.load("network.loss=0%"));
    long background = lost(Scenarios.run(both.withFaults(List.of()).load("network.loss=0%")));
    long caused = Math.max(0, lost(run) - background);

    long charged = run.impacts().stream().mapToLong(FaultImpact::lost).sum() + unexplained(run);

    // Outside its dips, a fault is not charged with a difference that may be chance.
    long noise = Math.round(3 * Math.sqrt(2.0 * caused));
    assertThat(charged)
        .as(both.yaml())
        .isBetween(caused - mayLack.applyAsLong(run) - noise, caused + noise);
  }

  /**
   * It slows a server by a thousandth, from the start-up on or later. On a lossy network even that
   * changes which messages are lost, so the run without it can lose fewer by chance.
   */
  @ParameterizedTest
  @MethodSource("scenarios")
  void aHarmlessFaultIsChargedNothing(CoreScenario scenario) {
    String fault =
        "{ at: %s, for: 5s, slow: { target: %s, factor: 1.001x } }"
            .formatted(
                scenario.seed() % 2 == 0 ? "100ms" : "4s", scenario.setup().targets().getLast());
    CoreScenario harmless = scenario.withFaults(List.of(fault)).withSeconds(10);

    for (FaultImpact impact : Scenarios.run(harmless.load("network.loss=0%")).impacts()) {
      assertThat(impact.recover()).as(harmless.yaml()).isEqualTo(TimeSinceFault.NO_DIP);
      assertThat(impact.lost()).as(harmless.yaml()).isZero();
    }
  }

  /** None of these systems reads the wall clock. It jumps before, with or after the fault. */
  @ParameterizedTest
  @MethodSource("scenarios")
  void aHarmlessFaultTakesNothingFromAnother(CoreScenario scenario) {
    List<FaultImpact> alone = Scenarios.run(scenario.load()).impacts();
    if (alone.isEmpty()) {
      return;
    }
    FaultImpact expected = alone.getFirst();
    RandomGenerator random = new SplittableRandom(scenario.seed());
    int later = random.nextInt(5_200, 9_000);
    int start = (int) (expected.fault().from() / 1_000_000);
    for (int millis : List.of(later, pick(random, start, random.nextInt(1_000, start)))) {
      List<String> faults = List.of(scenario.faults().getFirst(), clockJump(scenario, millis));
      CoreScenario both = scenario.withFaults(pick(random, faults, faults.reversed()));

      assertThat(Scenarios.run(both.load()).impacts())
          .as(both.yaml())
          .hasSize(2)
          .allSatisfy(impact ->
              assertThat(charges(impact))
                  .as("recover, lost and twice of %s", impact.describe())
                  .isEqualTo(
                      impact.fault().kind() == FaultKind.CLOCK
                          ? List.of(0L, 0L, 0L)
                          : charges(expected)))
          .anyMatch(impact -> impact.recover().equals(expected.recover()));
    }
  }

  private static List<Long> charges(FaultImpact impact) {
    return List.of(impact.recover().nanos(), impact.lost(), impact.executedTwice().orElse(0L));
  }

  private static String clockJump(CoreScenario scenario, int atMillis) {
    return "{ at: %sms, for: 2s, clock: { target: %s, jump: 1ms } }"
        .formatted(atMillis, scenario.setup().targets().getLast());
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void theStartUpIsInNoFigureAndNoGate(CoreScenario scenario) {
    List<String> harmless = scenario.seed() % 3 == 0 ? List.of(clockJump(scenario, 50)) : List.of();
    CoreScenario calm = scenario.withFaults(harmless).withSeconds(6);
    RunResult result =
        Scenarios.run(
            calm.load(
                "network.loss=0%",
                "history=" + (scenario.seed() % 2 == 0 ? "full" : "summary"),
                "checks=[{ availability: { atLeast: 100% } }, { latency: { max: '< 500ms' } }]"));
    ServiceLevels levels = result.traffic().serviceLevels();

    assertThat(result.verdict()).as(calm.yaml() + result.checks()).isEqualTo(Verdict.PASS);
    assertThat(result.availability().outages()).isEmpty();
    assertThat(result.availability().due() + levels.startUp().map(it -> it.operations()).orElse(0L))
        .isEqualTo(result.traffic().classes().counted());
    assertThat(levels.startUp().map(it -> it.lost()).orElse(0L)).isEqualTo(lost(result));
  }

  private static long unexplained(RunResult run) {
    return ImpactReport.of(run.ending()).unexplained().stream()
        .mapToLong(UnexplainedLoss::lost)
        .sum();
  }

  private static long lost(RunResult result) {
    return result.traffic().classes().counted()
        - result.traffic().classes().of(OperationClass.SUCCEEDED);
  }
}
