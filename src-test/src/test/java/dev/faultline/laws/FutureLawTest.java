package dev.faultline.laws;

import static java.util.Comparator.comparingLong;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.fault.FaultSpan;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.ImpactThreshold.TimeToRecover;
import dev.faultline.metrics.Threshold;
import dev.faultline.metrics.TimeSinceFault;
import dev.faultline.servicelevel.Dip;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The future does not change the past. A fault that loses or delays operations again late in the
 * longer run, as when nginx tests a failed server after 10 s, is left out.
 *
 * <p>Only a long run shows whether a queue near 100 % load grows. A recovery may then turn into
 * {@code never}, but the gate must have warned in the shorter run.
 */
@Tag("system")
class FutureLawTest {
  private static final long SECOND = 1_000_000_000;
  private static final int LATER_MILLIS = 13_000;
  private static final int LONGER_SECONDS = 18;

  /** A second of good service is left before the later fault. */
  private static final long QUIET = LATER_MILLIS * 1_000_000L - SECOND;

  /**
   * In the further ones, a follower suspects the slow leader after its partition has ended, and the
   * remaining servers have a load of 108 % or 105 %, a slow server crashes, a saga that is already
   * slow has a brief outage, a slow server is tried again, and a queue forms after an ejection.
   */
  static Stream<CoreScenario> scenarios() {
    return Stream.concat(
            CoreScenario.sample(20),
            LongStream.of(
                    3_000_415, 5_000_029, 6_100_234, 6_200_404, 19_001_408, 66_001_534, 69_000_174)
                .mapToObj(CoreScenario::draw))
        .map(all -> all.withFaults(all.faults().subList(0, 1)));
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void aRecoveredFaultKeepsItsFigures(CoreScenario scenario) {
    RunResult result = Scenarios.run(scenario.load());
    if (result.impacts().isEmpty() || !hasRecovered(result.impacts().getFirst())) {
      return;
    }
    FaultImpact early = result.impacts().getFirst();
    CoreScenario longer = scenario.withSeconds(LONGER_SECONDS);
    RunResult longerResult = Scenarios.run(longer.load());
    FaultImpact alone = longerResult.impacts().getFirst();
    boolean suffersAgain =
        (losesLate(longerResult) && !losesLate(result)) || isSlowAgain(longerResult, result);
    if (early.recover().kind() == TimeSinceFault.Kind.MEASURED
        && alone.recover().stayedOut()
        && !suffersAgain) {
      Threshold limit = Threshold.parse("< " + (early.recover().nanos() + SECOND) + "ns");
      TimeToRecover gate = new TimeToRecover(limit);
      if (gate.judge(result.ending()).verdict() == Verdict.PASS) {
        assertThat(gate.warning(result.ending())).as(longer.yaml()).isPresent();
      }
    }
    if (!hasRecovered(alone) || losesLate(longerResult)) {
      return;
    }

    String later =
        CoreScenario.fault(new SplittableRandom(~scenario.seed()), scenario.setup(), LATER_MILLIS);
    CoreScenario both = longer.withFaults(List.of(scenario.faults().getFirst(), later));
    FaultImpact followed = Scenarios.run(both.load()).impacts().getFirst();

    assertThat(figures(followed)).as(both.yaml()).isEqualTo(figures(alone));
  }

  static LongStream seeds() {
    return CoreScenario.sample(12).mapToLong(CoreScenario::seed);
  }

  /** The load on the surviving servers, and so whether their queues grow, is known by design. */
  @ParameterizedTest
  @MethodSource("seeds")
  void nothingHasRecoveredWhileItsBacklogGrows(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    int survivors = random.nextInt(1, 4);
    int percent = random.nextBoolean() ? random.nextInt(120, 150) : random.nextInt(50, 90);
    String yaml =
        """
        seed: %s
        duration: 20s
        system:
          protocol: balancer
          nodes: { servers: %s, balancers: 1 }
          config: { workers: 2, health: { check: true } }
        workload: { clients: 4, rate: %s/s, work: 20ms, timeout: 60s }
        faults: [{ at: 3s, kill: { target: s1 } }]
        %s
        """
            .formatted(
                seed,
                survivors + 1,
                survivors * percent,
                seed % 2 == 0 ? "" : "slo: { latency: 30s }");

    TimeSinceFault recover = Scenarios.run(Scenarios.parse(yaml)).impacts().getFirst().recover();

    assertThat(recover.kind())
        .as(yaml)
        .isEqualTo(percent > 100 ? TimeSinceFault.Kind.NEVER : TimeSinceFault.Kind.MEASURED);
  }

  @Test
  void aSmallBacklogWhoseWaitsRiseSteadilyIsNoRecovery() {
    String yaml =
        """
        duration: 60s
        system:
          protocol: balancer
          nodes: { servers: 3, balancers: 1 }
          config: { workers: 2, health: { check: true } }
        workload: { clients: 4, rate: %s/s, arrivals: constant, work: 2s, timeout: 120s }
        faults: [{ at: 5s, kill: { target: s1 } }]
        """;

    assertThat(recovery(yaml.formatted("2.8"))).isEqualTo(TimeSinceFault.Kind.NEVER);
    assertThat(recovery(yaml.formatted("1.9")))
        .isIn(TimeSinceFault.Kind.MEASURED, TimeSinceFault.Kind.NO_DIP);
  }

  @Test
  void waitsThatLevelOffInAClosedLoopAreNoGrowingBacklog() {
    String yaml =
        """
        seed: 2
        duration: 60s
        system: { protocol: balancer, nodes: 1, config: { workers: 1 } }
        workload: { clients: 100, think: { exponential: { mean: 10s } }, work: 20ms, timeout: 300s }
        faults: [{ at: 30s, slow: { target: s1, factor: 10x } }]
        """;

    assertThat(recovery(yaml)).isEqualTo(TimeSinceFault.Kind.NO_DIP);
  }

  private static TimeSinceFault.Kind recovery(String yaml) {
    return Scenarios.run(Scenarios.parse(yaml)).impacts().getFirst().recover().kind();
  }

  @Test
  void aLaterOutageDoesNotLowerTheShareThatAnEarlierFaultServed() {
    String yaml =
        """
        duration: 20s
        system: { protocol: raft, nodes: 3, config: { electionTimeout: 1s..2s } }
        workload: { service: kv, clients: 4, rate: 60/s, open: unlimited, timeout: 700ms, keys: { count: 300 } }
        faults: [{ at: 3s, for: 16s, crash: { target: leader } }%s]
        """;
    String later = ", { at: 7s, for: 12s, crash: { target: leader } }";

    assertThat(Scenarios.run(Scenarios.parse(yaml.formatted(later))).impacts().getFirst().share())
        .isEqualTo(Scenarios.run(Scenarios.parse(yaml.formatted(""))).impacts().getFirst().share());
  }

  /** The slow operations accumulate with the load, but each waits as long as the one before. */
  @ParameterizedTest
  @ValueSource(strings = {"", "slo: { latency: 5s }"})
  void steadyWaitsUnderARisingLoadAreNoGrowingBacklog(String objective) {
    String yaml =
        """
        duration: 20s
        system: { protocol: balancer, nodes: { servers: 2, balancers: 1 }, config: { workers: 1000 } }
        workload: { clients: 4, arrivals: { curve: [{ at: 0s, rate: 1/s }, { at: 20s, rate: 1500/s }] }, work: 10ms, timeout: 10s }
        faults: [{ at: 1s, slow: { target: servers, factor: 80x } }]
        """;

    RunResult result = Scenarios.run(Scenarios.parse(yaml + objective));

    assertThat(result.impacts().getFirst().recover()).isEqualTo(TimeSinceFault.NO_DIP);
  }

  @ParameterizedTest
  @MethodSource({"scenarios", "dev.faultline.laws.CoreScenario#overloads"})
  void aLaterFaultDoesNotEndADipBeforeItBegins(CoreScenario scenario) {
    RunResult alone = Scenarios.run(scenario.load());
    List<Dip> dips = alone.traffic().serviceLevels().dips();
    if (dips.isEmpty() || alone.impacts().getFirst().recover().equals(TimeSinceFault.NO_DIP)) {
      return;
    }
    Dip dip = dips.stream().max(comparingLong(each -> each.to() - each.from())).orElseThrow();
    long end = Math.min(dip.to(), QUIET);
    if (end - dip.from() <= SECOND
        || alone.impacts().getFirst().recover().nanos() < end - dip.from()) {
      return;
    }
    SplittableRandom random = new SplittableRandom(~scenario.seed());
    long start = random.nextLong(dip.from() + SECOND, end);
    String later = CoreScenario.fault(random, scenario.setup(), (int) (start / 1_000_000));
    CoreScenario both = scenario.withFaults(List.of(scenario.faults().getFirst(), later));

    TimeSinceFault recover = Scenarios.run(both.load()).impacts().getFirst().recover();

    // A dip ends with its last loss, which can be a moment before a later fault that fixes it.
    // If operations were only slow since that loss, a lower bound may end there.
    boolean isOnlySlow = alone.traffic().serviceLevels().lost(start - SECOND, start) == 0;
    long moment =
        isOnlySlow && recover.kind() == TimeSinceFault.Kind.CUT_SHORT ? 2 * SECOND : SECOND;
    assertThat(recover.nanos()).as(both.yaml()).isGreaterThan(start - dip.from() - moment);
  }

  private static boolean losesLate(RunResult result) {
    ServiceLevels levels = result.traffic().serviceLevels();
    return levels.lost(QUIET, Long.MAX_VALUE) > levels.baseline().lost(QUIET, Long.MAX_VALUE);
  }

  /** Slow operations resume only after two seconds without any, so that no queue grew all along. */
  private static boolean isSlowAgain(RunResult longer, RunResult shorter) {
    ServiceLevels levels = longer.traffic().serviceLevels();
    long end = shorter.duration();
    return levels.slow(end - SECOND, end + SECOND) == 0
        && levels.slow(end, Long.MAX_VALUE) > 0
        && longer.impacts().getFirst().detect().measured().isPresent();
  }

  private static boolean hasRecovered(FaultImpact impact) {
    FaultSpan fault = impact.fault();

    return !impact.recover().stayedOut()
        && fault.from() + impact.recover().nanos() < QUIET
        && (impact.until() < QUIET || fault.to() >= 14 * SECOND);
  }

  /** The count of successes is left out, since it grows with the time that a fault is observed. */
  private static List<Object> figures(FaultImpact impact) {
    return List.of(
        impact.recover(),
        impact.detect().measured(),
        impact.outages(),
        impact.lost(),
        impact.executedTwice());
  }
}
