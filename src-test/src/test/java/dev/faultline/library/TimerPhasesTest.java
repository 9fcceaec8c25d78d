package dev.faultline.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.balancer.health.HealthFact;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.Detection;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Seeds cover the best and the worst time to detect a fault that happens at a round time. */
@Tag("system")
class TimerPhasesTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final Duration FAULT = Duration.ofSeconds(40);

  /** What messages and syncs add, in seconds. */
  private static final double SLACK = 0.05;

  /** The best and the worst case are in seconds. */
  record Case(String system, String fault, double best, double worst) {
    String scenario() {
      return "duration: 80s\nsystem: " + system + "\nfaults: [{ at: 40s, " + fault + " }]\n";
    }
  }

  static Stream<Case> cases() {
    return Stream.of(
        new Case(
            "{ protocol: primary-backup, config: { heartbeat: 1s, silence: 3s } }",
            "crash: { target: n1 }",
            2,
            3),
        // The short first interval must not count as jitter: the threshold adds 5.6 times 20ms.
        new Case(
            "{ protocol: primary-backup, config: { heartbeat: 1s, silence: 3s, detector: phi } }",
            "crash: { target: n1 }",
            0.11,
            1.11),
        new Case(
            "{ protocol: balancer, config: { health: { check: { interval: 2s, timeout: 2s, fixedRate: true } } } }",
            "crash: { target: s1 }",
            4,
            6),
        new Case(
            "{ protocol: balancer, config: { health: { check: { interval: 2s, fixedRate: true } } } }",
            "crash: { target: s1 }",
            3,
            5),
        new Case(
            "{ protocol: discovery, config: { lease: 30s, heartbeat: 10s } }",
            "crash: { target: i1 }",
            20,
            30),
        new Case(
            "{ protocol: discovery, config: { checkEvery: 2s } }",
            "disk: { target: i1, fail: true }",
            0,
            2),
        // As in Kafka, the controller may notice an expired session an eighth of its timeout late.
        new Case("{ protocol: kafka }", "crash: { target: b1 }", 7, 10.125));
  }

  private static Simulation simulation(String scenario, String... overrides) {
    PreparedRun run =
        new ScenarioLoader(PROTOCOLS)
            .parse(scenario, "test", List.of(overrides))
            .prepare(PROTOCOLS);
    return new Simulation(run.deployment(), run.settings(), run.options());
  }

  private static double secondsToDetect(Case story, long seed) {
    Simulation simulation = simulation(story.scenario(), "seed=" + seed);
    assertThat(simulation.runUntil(Detection.class, Duration.ofSeconds(80))).isPresent();
    return simulation.now().minus(FAULT).toMillis() / 1e3;
  }

  @ParameterizedTest
  @MethodSource("cases")
  void seedsCoverTheWholeRange(Case story) {
    DoubleSummaryStatistics times =
        LongStream.rangeClosed(1, 24)
            .mapToDouble(seed -> secondsToDetect(story, seed))
            .summaryStatistics();

    double quarter = (story.worst() - story.best()) / 4;
    assertThat(times.getMin()).isBetween(Math.max(0, story.best() - SLACK), story.best() + quarter);
    assertThat(times.getMax()).isBetween(story.worst() - quarter, story.worst() + SLACK);
  }

  @Test
  void aProbeThatTheSecondRoundOvertakesIsNotMissed() {
    String scenario =
        """
        duration: 3s
        system:
          protocol: balancer
          config: { health: { check: { interval: 1s, timeout: 1s, unhealthyThreshold: 1 } } }
        network: { latency: 400ms }
        """;
    for (int seed = 1; seed <= 8; seed++) {
      assertThat(
              simulation(scenario, "seed=" + seed).runUntil(Detection.class, Duration.ofSeconds(3)))
          .isEmpty();
    }
  }

  @Test
  void anEjectionByMaxFailsLastsTheFailTimeout() {
    Simulation simulation =
        simulation(
            """
            system:
              protocol: balancer
              nodes: 2
              config:
                errors: { s1: 100% }
                health:
                  outliers: { maxFails: 1, interval: 10s, baseEjectionTime: 10s, maxEjectionTime: 10s }
            workload: { clients: 2, rate: 20/s, work: 1ms }
            """);
    for (int ejection = 0; ejection < 3; ejection++) {
      assertThat(simulation.runUntil(HealthFact.Ejected.class, Duration.ofSeconds(60))).isPresent();
      Duration ejected = simulation.now();
      assertThat(simulation.runUntil(HealthFact.Readmitted.class, Duration.ofSeconds(60)))
          .isPresent();

      assertThat(simulation.now().minus(ejected)).isEqualTo(Duration.ofSeconds(10));
    }
  }
}
