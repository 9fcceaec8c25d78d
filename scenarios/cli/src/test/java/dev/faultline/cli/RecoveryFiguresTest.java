package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.FaultPhases;
import dev.faultline.metrics.FaultPhases.LatencyRise;
import dev.faultline.metrics.TimeSinceFault;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Outages, recovery and phases of real systems, whose operations are not independent. */
@Tag("system")
class RecoveryFiguresTest {
  private static final long SECOND = 1_000_000_000;

  private static final String BURSTS =
      """
      duration: 120s
      system: { protocol: balancer, nodes: 1 }
      workload: { clients: 2, rate: 0.6/s, arrivals: { bursts: { on: 1s, off: 9s } }, work: 1ms, timeout: 200ms }
      faults: [{ at: 30s, for: 1s, crash: { target: s1 } }]
      """;

  private static RunResult run(String yaml, String... settings) {
    Protocols protocols = Protocols.installed();
    PreparedRun run =
        new ScenarioLoader(protocols).parse(yaml, "test", List.of(settings)).prepare(protocols);
    return new Simulation(run.deployment(), run.settings(), run.options()).run();
  }

  private static Verdict verdict(String yaml, String limit, String setting) {
    return run(yaml, setting, "checks=[{ timeToRecover: '" + limit + "' }]").verdict();
  }

  private static FaultPhases phases(RunResult result) {
    return new FaultPhases(result.impacts().getFirst(), result.ending());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void burstsOfLossesThatTheBaselineHasTooAreNoDip(int seed) {
    String yaml =
        """
        duration: 30s
        system: { protocol: balancer, nodes: 1, config: { workers: 1, queue: 12 } }
        workload: { clients: 2, rate: 85/s, work: { exponential: { mean: 10ms } }, timeout: 5s }
        faults: [{ at: 2s, for: 25s, slow: { target: s1, by: 1ns } }]
        """;

    RunResult result = run(yaml, "seed=" + seed);
    FaultImpact impact = result.impacts().getFirst();

    assertThat(result.availability().share()).isLessThan(1);
    assertThat(impact.lost()).isZero();
    assertThat(impact.recover()).isEqualTo(TimeSinceFault.NO_DIP);
  }

  @Test
  void thePauseAfterABurstIsNoOutage() {
    assertThat(run(BURSTS).impacts().getFirst().recover().nanos())
        .isBetween(SECOND / 2, 2 * SECOND);
  }

  @ParameterizedTest
  @ValueSource(strings = {"workload.rate=0.2/s", "workload.rate=0.6/s", "workload.rate=5/s"})
  void aLimitInATimeWithoutOperationsIsUndecided(String rate) {
    assertThat(verdict(BURSTS, "< 3s", rate)).isEqualTo(Verdict.UNDECIDED);
    assertThat(verdict(BURSTS, "< 300ms", rate)).isEqualTo(Verdict.VIOLATION);
    assertThat(verdict(BURSTS, "< 15s", rate)).isEqualTo(Verdict.PASS);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void anErrorRateThatLastsUntilTheLoadPausesIsNotSeenToEnd(int seed) {
    RunResult result =
        run(
            BURSTS,
            "seed=" + seed,
            "system.nodes=2",
            "workload.rate=10/s",
            "workload.open=unlimited",
            "faults=[{ at: 30s, for: 8s, pause: { target: s1 } }]",
            "checks=[{ timeToRecover: '< 3s' }]");

    assertThat(result.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(
            result
                .impacts()
                .getFirst()
                .recoveryRange(result.traffic().serviceLevels())
                .orElseThrow()
                .most()
                .orElseThrow())
        .isBetween(10 * SECOND, 11 * SECOND);
  }

  @Test
  void aSlowdownThatLastsUntilTheLoadPausesIsNotSeenToEnd() {
    RunResult result =
        run(
            BURSTS,
            "slo.latency=100ms",
            "workload.rate=3/s",
            "workload.work=5ms",
            "workload.timeout=2s",
            "workload.open=unlimited",
            "faults=[{ at: 30s, for: 8s, slow: { target: s1, factor: 30x } }]",
            "checks=[{ timeToRecover: '< 3s' }]");

    assertThat(result.verdict()).isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void earlierPausesDoNotHideTheOneAfterTheLastLoss() {
    RunResult result =
        run(
            BURSTS,
            "system.nodes=3",
            "workload.rate=0.5/s",
            "workload.open=unlimited",
            "faults=[{ at: 32s, for: 27s, pause: { target: s1 } }]",
            "checks=[{ timeToRecover: '< 22s' }]");

    assertThat(result.verdict()).isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void oneOperationThatWaitsOutAPauseShowsItsLength() {
    String yaml =
        """
        duration: 60s
        system: { protocol: balancer, nodes: 1 }
        slo: { latency: 2s }
        workload: { clients: 2, rate: 1/s, open: unlimited, work: 1ms, timeout: 20s }
        faults: [{ at: 30s, for: 3900ms, pause: { target: s1 } }]
        """;

    assertThat(run(yaml).impacts().getFirst().recover().nanos() / 1e9).isBetween(3.9, 4.0);
  }

  /** Three failed checks eject a server, so each crash causes errors for under two seconds. */
  @Test
  void aFaultFromWhichServiceRecoveredDoesNotShareTheNextDip() {
    String yaml =
        """
        duration: 15s
        system: { protocol: balancer, nodes: 6, config: { policy: random, health: { check: { interval: 1s, fixedRate: true } } } }
        workload: { clients: 2, rate: 400/s, work: 1ms, timeout: 50ms }
        faults: [{ at: 5s, crash: { target: s1 } }, { at: 7400ms, crash: { target: s2 } }]
        """;

    assertThat(run(yaml).impacts())
        .hasSize(2)
        .allSatisfy(impact -> assertThat(impact.recover().nanos()).isBetween(SECOND, 3 * SECOND));
  }

  @Test
  void anElectionIsATotalOutageThoughFewOperationsWaitInIt() {
    String yaml =
        """
        duration: 60s
        system: { protocol: raft, nodes: 5 }
        network: { latency: 1ms..5ms }
        workload: { clients: 5, rate: 200/s, open: 1 }
        faults: [{ every: 3s, for: 1s, crash: { target: leader } }]
        """;

    assertThat(run(yaml).traffic().serviceLevels().outages())
        .hasSizeGreaterThan(10)
        .allMatch(outage -> outage.subject().isAll());
  }

  @Test
  void aBriefPeakOfLoadDoesNotHideALastingRiseOfTheMedian() {
    String yaml =
        """
        duration: 60s
        system: { protocol: raft, nodes: 5 }
        network:
          regions: { east-us: [n1, n2], west-europe: [n3, n4], west-us-2: [n5] }
          matrix: azure
        workload:
          clients: 9
          open: 1
          timeout: 3s
          arrivals:
            curve:
              - { at: 0s, rate: 20/s }
              - { at: 57s, rate: 20/s }
              - { at: 57s, rate: 150/s }
              - { at: 57300ms, rate: 150/s }
              - { at: 57300ms, rate: 20/s }
        faults: [{ at: 20s, for: 20s, crash: { target: east-us } }]
        """;

    assertThat(phases(run(yaml)).lastingRise()).map(LatencyRise::percent).contains(50);
  }

  @Test
  void latencyHasNotSettledWhileABacklogDrains() {
    String yaml =
        """
        system: { protocol: balancer, nodes: 1, config: { workers: 1, queue: 10000 } }
        workload: { clients: 2, rate: 75/s, arrivals: constant, work: 10ms, timeout: 20s }
        faults: [{ at: 5s, for: 4s, slow: { target: s1, factor: 4x } }]
        """;

    assertThat(phases(run(yaml, "duration=19s")).settledAt(99)).isEmpty();
    assertThat(phases(run(yaml, "duration=30s")).settledAt(99).orElseThrow())
        .isLessThan(SECOND / 50);
  }
}
