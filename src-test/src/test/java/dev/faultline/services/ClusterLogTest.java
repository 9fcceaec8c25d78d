package dev.faultline.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The summary, the JSON result and the explanation say what the orchestrator did. */
@Tag("system")
class ClusterLogTest {
  private static final String SHOP =
      """
      duration: 90s
      system:
        protocol: services
        nodes: 4
        config:
          services:
            api:
              replicas: 4
              readinessProbe: { periodSeconds: 5 }
              endpoints: { order: { calls: [db] } }
            db:
              replicas: 2
              database: { failover: 10s }
              podAntiAffinity: topology.kubernetes.io/zone
      network: { zones: [a, b] }
      workload: { clients: 1, rate: 5/s, timeout: 1s }
      checks: [services]
      recovery: false
      """;
  private static final String API = "--set=system.config.services.api.";
  private static final String ZONE_LOSS =
      "--set=faults=[{ id: zone, at: 5s, crash: { target: b } }]";
  private static final String DRAIN = "--set=faults=[{ at: 5s, for: 60s, drain: { target: h1 } }]";

  private final Path scenario;

  ClusterLogTest(@TempDir Path folder) throws IOException {
    scenario = Files.writeString(folder.resolve("shop.yaml"), SHOP);
  }

  /** Returns the output without its line breaks and padding. */
  private String output(String command, String... options) {
    String[] arguments =
        Stream.concat(Stream.of(command, scenario.toString()), Stream.of(options))
            .toArray(String[]::new);
    return InProcess.run(arguments).output().replaceAll("\\s+", " ");
  }

  private String summary(String... options) {
    return output(
        "run", Stream.concat(Stream.of("--no-files"), Stream.of(options)).toArray(String[]::new));
  }

  /** With the recovery phase, no warning about skipped checks precedes the JSON. */
  private JsonNode json(String faults) {
    return JsonMapper.shared().readTree(summary(faults, "--set=recovery=true", "--json"));
  }

  @Test
  void aBlockedDrainNamesThePodsThatItCouldNotEvict() {
    assertThat(summary(DRAIN, API + "disruptionBudget={ minAvailable: 100% }"))
        .containsPattern(
            "incomplete 5–65 s the drain of h1 did not complete: a disruption budget blocks the eviction of api-\\d");
    assertThat(output("explain", DRAIN, API + "disruptionBudget={ minAvailable: 100% }"))
        .contains("but the drain of h1 did not complete");
  }

  @Test
  void commandsThatCompleteAreNotReportedAsIncomplete() {
    assertThat(summary(DRAIN, API + "disruptionBudget={ maxUnavailable: 1 }"))
        .contains("pods hit")
        .doesNotContain("incomplete");
    assertThat(
            summary("--set=faults=[{ at: 5s, for: 50s, rollout: { target: api, errors: 30% } }]"))
        .containsSubsequence(
            "api completes its rollout", "api begins to roll back", "api completes its rollback")
        .doesNotContain("incomplete");
  }

  @Test
  void aStuckRolloutNamesThePodsThatAreNotReady() {
    assertThat(
            summary(
                "--set=faults=[{ at: 5s, rollout: { target: api, neverReady: true } }]",
                API + "progressDeadlineSeconds=30"))
        .contains("api stalls")
        .contains(
            "the rollout of api did not complete: 0 of 4 replicas are updated and ready; not ready: api-5, api-6");
  }

  @Test
  void theLossOfAZoneShowsItsPodsAndTheFailover() {
    assertThat(summary(ZONE_LOSS))
        .contains("pods hit 5 s crash b: db-1 (primary), api-", "h2 (b) is marked as not ready")
        .containsPattern("db fails over from db-1 on h. \\(b\\) to db-2 on h. \\(a\\)");
    JsonNode result = json(ZONE_LOSS);
    assertThat(result.at("/clusterEvents/0/kind").asString()).isEqualTo("failover");
    assertThat(result.at("/podsHit/0/fault").asString()).isEqualTo("zone");
    assertThat(result.at("/podsHit/0/primary").asBoolean()).isTrue();
  }

  @Test
  void theExplanationNamesTheZoneAndTheFailover() {
    assertThat(output("explain", ZONE_LOSS, "--set=checks=[{ availability: { atLeast: 99% } }]"))
        .containsSubsequence("h2 and h4 (b) crash", "db fails over from db-1");
  }

  @Test
  void aViolationInTheRecoveryPhaseShowsItsRestartsAndThePeriodOfTheTables() {
    String[] cascade = {
      "--set=duration=4s",
      "--set=recovery=true",
      "--set=system.config.recoverWithin=60s",
      "--set=faults=[{ at: 3s, for: 0s, kill: { target: api } }]",
      API + "startupTime=20s",
      API + "livenessProbe={ periodSeconds: 2 }"
    };
    assertThat(summary(cascade))
        .contains("cover only 0–4 s, not the recovery phase")
        .containsPattern(
            "a container of api restarts after a failed liveness probe, \\d+ times until");
    assertThat(output("explain", cascade))
        .contains("A container that restarts serves nothing")
        .doesNotContain("backlog");
  }

  @Test
  void theJsonHasTheInitialPlacement() {
    JsonNode result = json(ZONE_LOSS);

    assertThat(result.at("/initialPods").size()).isEqualTo(6);
    assertThat(result.at("/initialPods/4/pod").asString()).isEqualTo("db-1");
    assertThat(result.at("/initialPods/4/host")).isEqualTo(result.at("/podsHit/0/host"));
  }

  @Test
  void theContainersOfAZoneThatReturnsShareALineAndEvictionsHaveOne() {
    assertThat(summary(ZONE_LOSS, "--set=faults[0].for=10s"))
        .contains("a container restarts as its host is back, 3 times")
        .doesNotContain("a container of", "evicted");
    assertThat(summary(ZONE_LOSS, API + "tolerationSeconds=5"))
        .contains("stayed not ready, so the pods there are evicted");
  }

  @Test
  void theExplanationEndsWithTheStateInWhichACanaryWasLeft() {
    assertThat(
            output(
                "explain",
                "--set=faults=[{ at: 5s, rollout: { target: api, errors: 50% } }]",
                "--set=checks=[{ availability: { atLeast: 99% } }]",
                API + "strategy.canary.steps=[{ setWeight: 25 }, { pause: { duration: 5m } }]"))
        .containsSubsequence("a weight of 25 %", "The rollout of api did not complete");
  }

  @Test
  void aBurnRateAlertOfTheScenarioSaysHowNearItCame() {
    String errors = "--set=faults=[{ at: 20s, for: 10s, errors: { target: api } }]";
    String alert =
        "--set=system.config.monitoring={ scrape_interval: 5s, evaluation_interval: 5s, alerts: { Own: { window: 1h, shortWindow: 5m, above: ";

    assertThat(summary(errors, alert + "1.44% } } }"))
        .containsPattern(
            "burn rate peaked at 0.[23]\\d* % of the requests that ingress counted; Own pages above 1.44 %");
    assertThat(summary(errors, alert + "0.1%, for: 10m } } }")).contains("only if that lasts");
    assertThat(summary(errors, alert + "0.1% } } }")).doesNotContain("burn rate");
  }

  @Test
  void aPartitionHitsNoPods() {
    assertThat(summary("--set=faults=[{ at: 5s, for: 5s, partition: [[h1], [h2, h3, h4]] }]"))
        .contains("partition")
        .doesNotContain("pods hit");
  }

  @Test
  void aLaterRestartIsNotBlamedOnAnEarlierProbe() {
    String summary =
        summary(
            "--set=faults=[{ at: 5s, for: 20s, pause: { target: api-1 } }, { at: 50s, for: 0s, kill: { target: api-1 } }]",
            API + "livenessProbe={ periodSeconds: 1 }",
            API + "terminationGracePeriodSeconds=2");

    assertThat(summary)
        .containsPattern("api restarts after a failed liveness probe [^,]*api restarts (?!after)");
  }

  @Test
  void theSummaryPointsToTheJsonOnlyIfItOmitsAnEvent() {
    assertThat(summary(DRAIN, API + "disruptionBudget={ minAvailable: 100% }"))
        .contains("incomplete")
        .doesNotContain("--json has more");
  }
}
