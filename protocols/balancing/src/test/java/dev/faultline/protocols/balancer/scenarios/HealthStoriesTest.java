package dev.faultline.protocols.balancer.scenarios;

import static dev.faultline.protocols.balancer.scenarios.Runs.failedShare;
import static dev.faultline.protocols.balancer.scenarios.Runs.policy;
import static dev.faultline.protocols.balancer.scenarios.Runs.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.faultline.check.Verdict;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code docs/systems/balancing.md} says of health checks and routing. */
@Tag("system")
class HealthStoriesTest {
  private static final String CONFIG = "system.config.";
  private static final Pattern ROW =
      Pattern.compile(
          "(?m)^\\| `(\\S+)` \\| (failed|p\\d+) \\| ([\\d.]+)[% ms]+\\| `(\\S+)` \\| ([\\d.]+)");

  static Stream<Arguments> rows() throws IOException {
    return ROW.matcher(Files.readString(Scenarios.ROOT.resolve("docs/systems/balancing.md")))
        .results()
        .map(row ->
            Arguments.of(row.group(1), row.group(2), row.group(3), row.group(4), row.group(5)));
  }

  private static double measured(String measure, RunResult result) {
    return measure.equals("failed")
        ? 100 * failedShare(result)
        : result.traffic().latencies().percentile(Integer.parseInt(measure.substring(1))) / 1e6;
  }

  /** Of the requests that reached a server, the share of so many first ones. */
  private static double shareOfFirst(int servers, RunResult result) {
    long[] arrived =
        result.readings().servers().stream()
            .mapToLong(server -> server.requests().arrived())
            .toArray();
    return (double) Arrays.stream(arrived, 0, servers).sum() / Arrays.stream(arrived).sum();
  }

  @ParameterizedTest
  @MethodSource("rows")
  void oneSettingMakesTheDifference(
      String story, String measure, double asItIs, String setting, double changed) {

    assertThat(measured(measure, run(story))).isCloseTo(asItIs, withinPercentage(10));
    assertThat(measured(measure, run(story, CONFIG + setting)))
        .isCloseTo(changed, withinPercentage(10));
    assertThat(Math.max(asItIs, changed)).isGreaterThan(2 * Math.min(asItIs, changed));
  }

  @Test
  void theCascadeNeedsItsTrigger() {
    assertThat(failedShare(run("ejection-cascade", "faults=[]"))).isLessThan(0.001);
  }

  @ParameterizedTest
  @ValueSource(strings = {"round-robin", "join-idle-queue", "least-loaded", "maglev", "sticky"})
  void aRollingRestartLosesNothingWithDraining(String word) {
    RunResult result =
        run("draining", policy(word), CONFIG + "workers=4", CONFIG + "health.slowStart={}");
    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(failedShare(result)).isZero();
  }

  @Test
  void withoutDrainingItLosesRequests() {
    List<String> crashes =
        IntStream.rangeClosed(1, 3)
            .mapToObj(i -> "{ at: " + (4 * i - 2) + "s, for: 1s, crash: { target: s" + i + " } }")
            .toList();
    assertThat(failedShare(run("draining", "faults=" + crashes))).isCloseTo(0.04, within(0.01));
  }

  @ParameterizedTest
  @ValueSource(strings = {"s1", "b1"})
  void aRemovalWaitsForTheLastRequest(String host) {
    RunResult result =
        run(
            "draining",
            "system.nodes={ servers: 3, balancers: 2 }",
            CONFIG + "workers=1000",
            "workload.work=3s",
            "workload.timeout=5s",
            "faults=[{ at: 1s, remove: { target: " + host + " } }]");
    assertThat(result.faults().getFirst().to() / 1e9).isBetween(3.9, 4.5);
  }

  @Test
  void drainingSurvivesARestartAndExpires() {
    String faults =
        "faults=[{ at: 1s, remove: { target: s1 } }, { at: 2s, for: 1s, crash: { target: s1 } }]";
    assertThat(shareOfFirst(1, run("draining", faults, "measure.from=7s"))).isZero();
    assertThat(
            shareOfFirst(
                1, run("draining", faults, "measure.from=7s", CONFIG + "health.drain.expiry=3s")))
        .isCloseTo(1 / 3.0, within(0.01));
  }

  @ParameterizedTest
  @CsvSource({"s1, 1", "s1..s2, 0.7", "s1..s3, 0.35", "s1..s4, 0"})
  void standbysGetWhatTheFirstLevelIsNotHealthyEnoughFor(String dead, double kept) {
    RunResult result =
        run(
            "priority-failover",
            "faults=[{ at: 1s, crash: { target: [" + dead + "] } }]",
            "measure.from=2s");
    assertThat(shareOfFirst(4, result)).isCloseTo(kept, within(0.03));
  }

  @ParameterizedTest
  @ValueSource(strings = {"least-requests", "least-loaded", "join-idle-queue", "p2c", "random"})
  void slowStartLimitsTheShareUnderEveryPolicy(String word) {
    RunResult result =
        run(
            "health-checks",
            policy(word),
            "duration=8s",
            "system.nodes=10",
            CONFIG + "workers=16",
            CONFIG + "health.slowStart={ window: 180s, minWeight: 10% }",
            "workload.rate=1000/s",
            "workload.work=50ms",
            "measure.from=4s",
            "faults=[{ at: 1s, for: 1s, crash: { target: s1 } }]");

    assertThat(shareOfFirst(1, result)).isCloseTo(0.1 / 9.1, withinPercentage(40));
  }

  @Test
  void theFarthestRegionIsNotNeeded() {
    assertThat(shareOfFirst(6, run("nearest-region"))).isGreaterThan(0.99);
  }

  @Test
  void withoutFaultsNoRequestLeavesItsZone() {
    assertThat(measured("p99", run("zone-dies-at-peak", "faults=[]", "workload.work=1us")))
        .isLessThan(1);
  }

  @Test
  void aFullZoneSpillsToTheServersOfADeadBalancer() {
    String fault = "faults=[{ at: 1ms, crash: { target: b1 } }]";
    String unchecked = CONFIG + "health=false";
    assertThat(shareOfFirst(4, run("zone-dies-at-peak", fault, unchecked))).isZero();
    assertThat(
            shareOfFirst(
                4, run("zone-dies-at-peak", fault, unchecked, CONFIG + "routing.spillAt=1")))
        .isGreaterThan(0.05);
  }

  @Test
  void balancersThatFindAnotherDeadTakeOverItsZone() {
    RunResult result =
        run(
            "zone-dies-at-peak",
            "duration=10s",
            "measure.from=3s",
            "faults=[{ at: 1s, crash: { target: b1 } }]");
    assertThat(shareOfFirst(4, result)).isCloseTo(0.333, within(0.03));
  }

  @Test
  void tooFewHealthyServersAreNotDividedByZones() {
    RunResult result =
        run(
            "zone-dies-at-peak",
            "duration=3s",
            "faults=[]",
            "workload.work=1us",
            CONFIG + "routing.zoneMinHosts=13");
    assertThat(measured("p50", result)).isGreaterThan(2);
  }

  @Test
  void aRetryLeavesAZoneWhoseDeathNobodyHasNoticed() {
    RunResult result =
        run(
            "zone-dies-at-peak",
            "workload.work=1ms",
            CONFIG + "clients={ attemptTimeout: 100ms, retries: {} }");
    assertThat(failedShare(result)).isZero();
  }

  @Test
  void aBalancerUsesOnlyItsSubset() {
    assertThat(run("health-checks", "faults=[]", CONFIG + "routing.subset=3").readings().servers())
        .filteredOn(server -> server.requests().arrived() > 0)
        .hasSize(3);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "health.passive={} | either 'outliers' (as in Envoy) or 'passive'",
        "health.outliers.consecutiveErrors=0 | would eject every server",
        "health.outliers.maxFails=0 | would eject every server",
        "health.check.unhealthyThreshold=0 | would eject every server",
        "health.check.timeout=0s | would eject every server",
        "health.check={ timeout: 2s, fixedRate: true } | at most the interval of 1s",
        "health.outliers.maxEjectionTime=1s | at least the baseEjectionTime of 4s",
        "health.drain={} | so 'check' must be set too",
        "routing.priorities.b1=1 | expected a server",
        "probeErrors.b1=1% | expected a server",
        "balancers.retries.maxConcurrent=0 | at least 1",
        "routing.subset=0 | at least 1"
      })
  void badSettingsAreRefused(String setting, String message) {
    assertThatThrownBy(() -> run("ejection-cascade", CONFIG + setting))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining(message);
  }
}
