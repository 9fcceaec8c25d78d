package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.services.ServicesFact;
import dev.faultline.protocols.services.metrics.PagingReport;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The traffic that monitoring assumes before time 0, and the pages that a routine change cannot
 * explain.
 */
@Tag("system")
class BurnRateAndFalsePagesTest {

  private static final String SCENARIO =
      """
      duration: 150s
      recovery: false
      system:
        protocol: services
        config:
          services:
            api: { replicas: 4, startupTime: 20s, readinessProbe: { periodSeconds: 1 }, preStop: 5s }
          monitoring: { scrape_interval: 5s, evaluation_interval: 5s }
      workload: { clients: 1, rate: 2/s }
      """;

  private static final String ALERT = "system.config.monitoring.alerts.A=";

  @Test
  void aSurgeIsNotCopiedIntoTheHourBeforeTheRun() {
    // 10 errors/s exceed 1.44 % of 36 000 + 90 t requests at t = 60 s.
    for (String service : List.of("ingress", "api")) {
      ObservedRun run =
          ObservedRun.of(
              SCENARIO,
              "system.config.monitoring.slo={ objective: 99.9%, service: " + service + " }",
              "workload={ clients: 1, arrivals: { curve: [{ at: 0s, rate: 10/s }, { at: 60s, rate: 10/s }, { at: 60s, rate: 100/s }] } }",
              "faults=[{ at: 60s, errors: { target: api, share: 10% } }]");

      assertThat(run.timeOf(ServicesFact.AlertFired.class) - 60).isBetween(45.0, 85.0);
    }
  }

  @Test
  void aRestartOfThePodsDoesNotCopyASurgeIntoTheHourBeforeTheRun() {
    ObservedRun run =
        ObservedRun.of(
            SCENARIO,
            ".api.startupTime=1s",
            "system.config.monitoring.slo={ objective: 99.9%, service: api }",
            "workload={ clients: 1, arrivals: { curve: [{ at: 0s, rate: 10/s }, { at: 60s, rate: 10/s }, { at: 60s, rate: 100/s }] } }",
            "faults=[{ at: 40s, for: 1s, kill: { target: api } }, { at: 60s, errors: { target: api, share: 10% } }]");

    assertThat(run.times(ServicesFact.AlertFired.class)).isNotEmpty();
    assertThat(run.timeOf(ServicesFact.AlertFired.class) - 60).isBetween(45.0, 85.0);
  }

  @Test
  void aShortWindowEndsAnAlertSoonAfterTheErrors() {
    String fault = "faults=[{ at: 10s, for: 30s, errors: { target: api } }]";

    assertThat(
            ObservedRun.of(SCENARIO, fault, ALERT + "{ above: 1%, window: 10m, shortWindow: 30s }")
                .timeOf(ServicesFact.AlertResolved.class))
        .isBetween(60.0, 80.0);
    assertThat(
            ObservedRun.of(SCENARIO, fault, ALERT + "{ above: 1%, window: 10m }")
                .times(ServicesFact.AlertResolved.class))
        .isEmpty();
  }

  private static int falsePages(String fault, String other) {
    ObservedRun run =
        ObservedRun.of(
            SCENARIO,
            ALERT + "{ metric: unavailable-replicas, service: api, for: 5s }",
            "faults=[{ at: 10s, " + fault + " }]",
            other);
    assertThat(run.times(ServicesFact.AlertFired.class)).isNotEmpty();
    return PagingReport.of(run.result().ending()).orElseThrow().falsePages().size();
  }

  @Test
  void aPageForAHarmlessRolloutOrDrainIsFalse() {
    assertThat(falsePages("rollout: { target: api }", "seed=1")).isPositive();
    assertThat(falsePages("drain: { target: h1 }", "seed=1")).isPositive();
  }

  @Test
  void aDefectOrAPodWithoutAHostExplainsAPage() {
    assertThat(falsePages("rollout: { target: api, slowdown: 2x }", "seed=1")).isZero();
    assertThat(falsePages("rollout: { target: api, neverReady: true }", "seed=1")).isZero();
    assertThat(falsePages("drain: { target: [h1, h2] }", ".api.resources.requests.cpu=2")).isZero();
  }
}
