package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.services.metrics.PagingReport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A burn-rate alert pages after (1 − SLO) / error share × window × burn rate. */
@Tag("system")
class PagingOutcomesTest {

  /** The fault starts when the window of one hour is full. */
  private static final String MONITORED =
      """
      duration: 64m
      system:
        protocol: services
        config:
          services:
            api: { replicas: 2 }
          monitoring: { slo: 99.9% }
      workload: { clients: 1, rate: 2/s, arrivals: constant, timeout: 2s }
      faults: [{ at: 61m, errors: { target: api } }]
      """;

  private static final double TOTAL_OUTAGE = 0.001 * 3600 * 14.4;

  @ParameterizedTest
  @ValueSource(ints = {5, 60})
  void aTotalOutagePagesAfter52SecondsPlusScrapeAndEvaluation(int interval) {
    ObservedRun run =
        ObservedRun.of(
            MONITORED,
            "system.config.monitoring.scrape_interval=" + interval + "s",
            "system.config.monitoring.evaluation_interval=" + interval + "s");

    // The samples in a window span up to two intervals less than the window.
    assertThat(timeToPage(run))
        .isBetween(TOTAL_OUTAGE * (1 - 2 * interval / 3600.0) - 1, TOTAL_OUTAGE + 2 * interval + 1);
  }

  @Test
  void aRunShorterThanTheWindowPagesAsIfTheWindowWereFull() {
    ObservedRun run =
        ObservedRun.of(
            MONITORED,
            "duration=3m",
            "system.config.monitoring={ slo: 99.9%, scrape_interval: 5s, evaluation_interval: 5s }",
            "faults=[{ at: 1m, errors: { target: api } }]");

    assertThat(timeToPage(run)).isBetween(TOTAL_OUTAGE - 1, TOTAL_OUTAGE + 5 + 5 + 1);
  }

  @Test
  void onePodOfTwentyThatFailsRequestsIsNotRestartedAndPagesAfter17Minutes() {
    ObservedRun run =
        ObservedRun.of(
            MONITORED,
            "duration=82m",
            ".api={ replicas: 20, livenessProbe: {}, readinessProbe: {} }",
            "system.config.ingress.edges={ api: { policy: round-robin } }",
            "faults=[{ at: 61m, errors: { target: api-1 } }]");

    // Every twentieth request fails, which is one in 10s.
    double expected = TOTAL_OUTAGE * 20;
    assertThat(timeToPage(run)).isBetween(expected * (1 - 120 / 3600.0) - 10, expected + 120 + 10);
    assertThat(run.service("api").restarts()).isZero();
    assertThat(run.service("api").minReady()).isEqualTo(20);
  }

  private static double timeToPage(ObservedRun run) {
    PagingReport paging = PagingReport.of(run.result().ending()).orElseThrow();
    assertThat(paging.falsePages()).isEmpty();
    return paging.faults().getFirst().nanos().orElseThrow() / 1e9;
  }
}
