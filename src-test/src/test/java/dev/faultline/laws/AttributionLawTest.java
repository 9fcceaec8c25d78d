package dev.faultline.laws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.check.Verdict;
import dev.faultline.fault.EffectKind;
import dev.faultline.history.OperationClass;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.TimeTo;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A fault is charged only with what it caused, and the start-up with nothing. */
@Tag("system")
class AttributionLawTest {
  private static final long SECOND = 1_000_000_000;

  /** In the two further ones, a fault's start makes a streak of waits count as an outage. */
  static Stream<CoreScenario> scenarios() {
    return Stream.concat(
            CoreScenario.sample(20),
            Stream.of(CoreScenario.draw(3_000_142), CoreScenario.draw(3_000_262)))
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
      assertThat(impact.recover()).as(harmless.yaml()).isEqualTo(TimeTo.NO_DIP);
      assertThat(impact.lost()).as(harmless.yaml()).isZero();
    }
  }

  /**
   * None of these systems reads the wall clock. The search for the end of a dip stops at a fault's
   * start, so a fault within a dip can move that end a little.
   */
  @ParameterizedTest
  @MethodSource("scenarios")
  void aHarmlessFaultTakesNothingFromAnother(CoreScenario scenario) {
    int millis = new SplittableRandom(scenario.seed()).nextInt(5_200, 9_000);
    CoreScenario both =
        scenario.withFaults(List.of(scenario.faults().getFirst(), clockJump(scenario, millis)));
    List<FaultImpact> alone = Scenarios.run(scenario.load()).impacts();
    List<FaultImpact> together = Scenarios.run(both.load()).impacts();

    assertThat(together)
        .as(both.yaml())
        .filteredOn(impact -> impact.fault().effectKind() == EffectKind.CLOCK)
        .allMatch(impact -> impact.lost() == 0 && impact.recover().nanos() == 0);
    if (!alone.isEmpty()) {
      TimeTo expected = alone.getFirst().recover();
      TimeTo actual = together.getFirst().recover();
      long tolerance = millis * 1_000_000L < alone.getFirst().until() ? SECOND : 0;
      assertThat(actual.kind()).as(both.yaml()).isEqualTo(expected.kind());
      assertThat(actual.nanos()).as(both.yaml()).isCloseTo(expected.nanos(), within(tolerance));
    }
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

  private static long lost(RunResult result) {
    return result.traffic().classes().counted()
        - result.traffic().classes().of(OperationClass.SUCCEEDED);
  }
}
