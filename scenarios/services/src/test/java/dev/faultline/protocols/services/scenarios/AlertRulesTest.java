package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.services.ServicesFact.AlertFired;
import dev.faultline.protocols.services.ServicesFact.AlertResolved;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When threshold alerts fire and resolve, and what a restart of the monitor changes. */
class AlertRulesTest {

  private static final String MONITORED =
      """
      duration: 200s
      recovery: false
      system:
        protocol: services
        config:
          services:
            api: { replicas: 4 }
          monitoring: { scrape_interval: 5s, evaluation_interval: 1s, slo: 99.9% }
      workload: { clients: 2, rate: 10/s, arrivals: constant, timeout: 2s }
      """;

  private static final double FAST_BURN = 0.001 * 3600 * 14.4;

  private static String alert(String settings) {
    return "system.config.monitoring={ scrape_interval: 5s, evaluation_interval: 1s, alerts: { Test: { "
        + settings
        + " } } }";
  }

  /** Runs an alert whose condition holds from 10s to 30s, and from 40s to 80s. */
  private static ObservedRun twoSpells(String settings) {
    return ObservedRun.of(
        MONITORED,
        alert("metric: unavailable-replicas, service: api, " + settings),
        "faults=[{ at: 10s, for: 20s, drain: { target: hosts } }, { at: 40s, for: 40s, drain: { target: hosts } }]");
  }

  @Test
  void anAlertFollowsItsConditionWithinOneEvaluation() {
    ObservedRun run = twoSpells("for: 0s");

    assertTimes(run.times(AlertFired.class), 10, 40);
    assertTimes(run.times(AlertResolved.class), 30, 80);
  }

  @Test
  void anInterruptionRestartsThePendingTime() {
    ObservedRun run = twoSpells("for: 25s");

    assertTimes(run.times(AlertFired.class), 65);
    assertTimes(run.times(AlertResolved.class), 80);
  }

  @Test
  void keepFiringForBridgesAnInterruptionAndThenStartsOver() {
    ObservedRun run = twoSpells("for: 5s, keep_firing_for: 15s");

    assertTimes(run.times(AlertFired.class), 15);
    assertTimes(run.times(AlertResolved.class), 95);
  }

  @Test
  void keepFiringForDoesNotKeepAnAlertPending() {
    assertTimes(twoSpells("for: 25s, keep_firing_for: 15s").times(AlertFired.class), 65);
  }

  @Test
  void aResolvedAlertIsPendingAgainBeforeItFires() {
    assertTimes(twoSpells("for: 8s, keep_firing_for: 5s").times(AlertFired.class), 18, 48);
  }

  private static void assertTimes(List<Double> times, int... earliest) {
    assertThat(times).hasSize(earliest.length);
    for (int i = 0; i < earliest.length; i++) {
      assertThat(times.get(i) - earliest[i]).isBetween(0.0, 1.5);
    }
  }

  @ParameterizedTest
  @CsvSource({"28, 1", "29, 0"})
  void aShareMustExceedItsThreshold(int percent, int alerts) {
    ObservedRun run =
        ObservedRun.of(
            MONITORED,
            "duration=20s",
            ".api.replicas=100",
            alert("metric: unavailable-replicas, service: api, above: " + percent + "%"),
            "faults=[{ at: 10s, crash: { target: { random: 29, of: api } } }]");

    assertThat(run.facts(AlertFired.class)).hasSize(alerts);
  }

  @Test
  void aDatabaseCountsTheRequestsBeyondItsConnectionsAsErrors() {
    ObservedRun run =
        ObservedRun.of(
            MONITORED,
            "duration=30s",
            ".api={ database: { maxConnections: 1 }, endpoints: { get: { wait: 450ms } } }",
            alert("service: api, above: 50%, window: 10s"));

    assertThat(run.facts(AlertFired.class)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "100, 0"})
  void onlySuccessfulRequestsCountAsSlow(int errorPercent, int alerts) {
    ObservedRun run =
        ObservedRun.of(
            MONITORED,
            "duration=30s",
            ".api.endpoints={ get: { cpu: 50ms, errors: " + errorPercent + "% } }",
            alert("metric: slow-ratio, slowerThan: 10ms, window: 10s"));

    assertThat(run.facts(AlertFired.class)).hasSize(alerts);
  }

  @Test
  void theFirstSampleAfterACounterResetCounts() {
    // The second process fails fewer requests than the first, and all before it is scraped.
    ObservedRun run =
        ObservedRun.of(
            MONITORED,
            "duration=80s",
            ".api.replicas=1",
            alert("service: api, window: 20s"),
            "faults=[{ at: 10s, for: 10s, errors: { target: api } }, { at: 60s, for: 0s, kill: { target: api } }, { at: 60100ms, for: 200ms, errors: { target: api } }]");

    assertThat(run.times(AlertFired.class)).hasSize(2);
  }

  @Test
  void anErrorRatioResolvesWhenTheErrorsHaveLeftItsWindow() {
    ObservedRun run =
        ObservedRun.of(
            MONITORED,
            alert("window: 1m"),
            "faults=[{ at: 70s, for: 20s, errors: { target: api } }]");

    assertThat(run.timeOf(AlertFired.class)).isBetween(70.0, 70.0 + 5 + 1);
    assertThat(run.timeOf(AlertResolved.class)).isBetween(150.0 - 5, 150.0 + 1);
  }

  @ParameterizedTest
  @CsvSource({"ingress, false", "api, false", "api, true"})
  void aRestartedMonitorFillsItsWindows(String service, boolean isApiServerDown) {
    ObservedRun run =
        ObservedRun.of(
            MONITORED,
            "system.config.monitoring.slo={ objective: 99.9%, service: " + service + " }",
            "faults=[{ at: 20s, for: 10s, crash: { target: monitoring } }, { at: 100s, errors: { target: api } }"
                + (isApiServerDown
                    ? ", { at: 20s, for: 40s, crash: { target: kube-apiserver } }]"
                    : "]"));

    assertPagesAsWithFullWindows(run);
  }

  @Test
  void aRestartedMonitorFillsItsWindowsForIngressesThatItHearsLate() {
    assertPagesAsWithFullWindows(
        ObservedRun.of(
            MONITORED,
            "faults=[{ at: 20s, for: 10s, crash: { target: monitoring } }, { at: 20s, for: 40s, partition: [[monitoring], [clients]] }, { at: 100s, errors: { target: api } }]"));
  }

  private static void assertPagesAsWithFullWindows(ObservedRun run) {
    assertThat(run.facts(AlertFired.class).getFirst().alert()).isEqualTo("slo/FastBurn");
    assertThat(run.times(AlertFired.class).getFirst() - 100)
        .isBetween(0.9 * FAST_BURN, 1.1 * FAST_BURN + 5 + 1);
  }

  @Test
  void aRestartedMonitorDoesNotScrapePodsThatAreLongGone() {
    ObservedRun run =
        ObservedRun.of(
            MONITORED,
            alert("metric: targets-down, service: api, for: 15s"),
            "faults=[{ at: 5s, rollout: { target: api } }, { at: 50s, for: 10s, crash: { target: monitoring } }, { at: 50s, for: 60s, crash: { target: kube-apiserver } }]");

    assertThat(run.facts(AlertFired.class)).isEmpty();
  }

  @Test
  void aTargetCountsOnlyOnceItHasBeenScraped() {
    ObservedRun run =
        ObservedRun.of(
            MONITORED,
            ".api.replicas=20",
            "system.config.monitoring={ scrape_timeout: 1s, evaluation_interval: 1s, alerts: { Test: { metric: targets-down, service: api, above: 90% } } }",
            "faults=[{ at: 5s, for: 5s, crash: { target: monitoring } }, { at: 5s, pause: { target: api } }]");

    // The first of twenty scrapes in a minute fails, and not only the nineteenth.
    assertThat(run.timeOf(AlertFired.class)).isBetween(11.0, 30.0);
  }

  @Test
  void eachLatencyAlertHasItsOwnBound() {
    ObservedRun run =
        ObservedRun.of(
            MONITORED,
            "duration=30s",
            ".api.endpoints={ get: { wait: 50ms } }",
            alert("metric: slow-ratio, slowerThan: 10ms, window: 10s"),
            "system.config.monitoring.alerts.Lax={ metric: slow-ratio, slowerThan: 500ms, window: 10s }");

    assertThat(run.facts(AlertFired.class)).map(AlertFired::alert).containsExactly("Test");
  }

  @Test
  void aTargetThatAnswersAfterTheScrapeTimeoutStaysDown() {
    ObservedRun run =
        ObservedRun.of(
            MONITORED,
            "duration=60s",
            alert("metric: targets-down, service: api, above: 90%, for: 15s"),
            "system.config.monitoring.scrape_timeout=1s",
            "faults=[{ at: 10s, network: { from: api, to: monitoring, latency: 2s } }]");

    assertThat(run.timeOf(AlertFired.class)).isBetween(10.0 + 15, 10.0 + 5 + 1 + 15 + 1);
  }

  @Test
  void aProcessIsDownUntilItHasStarted() {
    ObservedRun run =
        ObservedRun.of(
            MONITORED,
            "duration=80s",
            ".api.startupTime=50s",
            alert("metric: targets-down, service: api, for: 15s"),
            "faults=[{ at: 10s, for: 0s, kill: { target: api-1 } }]");

    assertThat(run.timeOf(AlertResolved.class)).isBetween(60.0, 60.0 + 5 + 1.5);
  }

  @Test
  void aCounterResetIsNoError() {
    ObservedRun run =
        ObservedRun.of(
            MONITORED,
            "duration=80s",
            ".api.replicas=1",
            alert("service: api, window: 20s"),
            "faults=[{ at: 10s, for: 10s, errors: { target: api } }, { at: 60s, for: 0s, kill: { target: api } }]");

    assertThat(run.timeOf(AlertFired.class)).isLessThan(20);
  }

  @Test
  void aRefusedScrapeCountsAtOnce() {
    for (String down : List.of("0s", "20s")) {
      ObservedRun run =
          ObservedRun.of(
              MONITORED,
              "duration=30s",
              ".api.startupTime=" + (down.equals("0s") ? "20s" : "0s"),
              alert("metric: targets-down, service: api"),
              "faults=[{ at: 10s, for: " + down + ", kill: { target: api } }]");

      // Four pods are scraped every 5 s, and no scrape times out before 15 s.
      assertThat(run.timeOf(AlertFired.class)).isBetween(10.0, 15.0);
    }
  }
}
