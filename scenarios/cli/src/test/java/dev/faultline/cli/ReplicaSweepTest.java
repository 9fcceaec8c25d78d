package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("system")
class ReplicaSweepTest {
  /** Requests survive while one pod does. */
  private static final String API =
      """
      duration: 10s
      system:
        protocol: services
        nodes: 3
        config:
          ingress: { edges: { api: { attemptTimeout: 50ms, retries: true } } }
          services: { api: { replicas: 1 } }
      network: { zones: [a, b, c] }
      workload: { clients: 1, rate: 10/s, timeout: 1s }
      faults: [{ at: 2s, crash: { target: a } }]
      checks: [{ availability: { atLeast: 70% } }]
      recovery: false
      """;

  private static final String REPLICAS = "system.config.services.api.replicas=";
  private static final String ZONES = "faults[0].crash.target=a,b,c";

  @TempDir private Path folder;

  private String sweep(String scenario, String... variations) {
    Answer answer = answer(scenario, variations);
    assertThat(answer.code()).as(answer.err() + answer.out()).isZero();
    return answer.out();
  }

  private Answer answer(String scenario, String... variations) {
    Shell shell = Shell.in(folder);
    Stream<String> command =
        Stream.of(
            "sweep", shell.write("api.yaml", scenario).toString(), "--out", folder.toString());
    Stream<String> options = Stream.of(variations).flatMap(each -> Stream.of("--vary", each));
    return shell.run(Stream.concat(command, options).toArray(String[]::new));
  }

  @Test
  void theAnswerCoversEveryZoneAndAllCellsAreShown() {
    String summary = sweep(API, REPLICAS + "1,2,3", ZONES);
    Path files = folder.resolve("api/sweep-replicas-target");
    String answer = "for every target: with at least 2 replicas";

    assertThat(summary)
        .contains("checks hold   " + answer, "at every value tried")
        .containsPattern("available by replicas +1 +2 +3 ")
        .containsPattern("\n  [abc] +! [\\d.]+ %( +[\\d.]+ %){2} +with at least 2 replicas\n")
        .containsPattern("\n  1, [abc] .* missed: availability\n");
    assertThat(files.resolve("sweep.md")).content().contains(answer);
    assertThat(files.resolve("sweep.svg")).content().contains(answer, "3 hosts");
    assertThat(
            JsonMapper.shared()
                .readTree(files.resolve("sweep.json"))
                .at("/allCases/holdsFrom")
                .asString())
        .isEqualTo("2");
  }

  @Test
  void figuresOfUnusedFeaturesAreOnlyInTheFiles() {
    assertThat(sweep(API, REPLICAS + "2,3")).doesNotContain("rolloutTime", "drainTime");
    assertThat(folder.resolve("api/sweep-replicas/sweep.json"))
        .content()
        .contains("there was no rollout");
  }

  @Test
  void replicasAreTheAxisAndAlternativesGetNoJointAnswer() {
    assertThat(sweep(API, REPLICAS + "1,3", "workload.timeout=1s,2s"))
        .containsPattern("available by replicas +1 +3 ")
        .doesNotContain("for every");
  }

  @Test
  void podsThatStayOverloadedMissTheGateButBreakNoInvariant() {
    String storm =
        """
        duration: 10s
        system:
          protocol: services
          config:
            recoverWithin: 10s
            ingress: { edges: { api: { attemptTimeout: 300ms, retries: true } } }
            services:
              api:
                resources: { limits: { cpu: 1 } }
                endpoints: { get: { cpu: 30ms } }
        workload: { clients: 1, rate: 20/s, timeout: 1s }
        faults: [{ at: 2s, for: 5s, pause: { target: api } }]

        """;

    assertThat(sweep(storm, REPLICAS + "1,8"))
        .contains("missed: liveness", "with at least 8 replicas")
        .containsPattern("requests\\s+wait\\s+for\\s+the\\s+CPU\\s+of\\s+api-1");
  }

  @Test
  void aPointWhoseFaultHitsNothingQualifiesTheAnswer() {
    String scenario =
        API.replace("target: a } }", "target: a } }, { at: 9s, slow: { target: api, by: 1ms } }");
    String summary = sweep(scenario, REPLICAS + "2,3", "faults[0].crash.target=api-1,api-3");
    Path files = folder.resolve("api/sweep-replicas-target");
    String answer = "at every value tried, but a fault never acted";
    String idle = "crash api-3: no node matched the target (1 of 4 points)";

    assertThat(summary)
        .contains(
            "1 seed · a fault never acted", "never acted   " + idle, "for every target: " + answer)
        .containsPattern("\n  api-3 +\\? 100 % +[\\d.]+ % +" + answer);
    assertThat(files.resolve("sweep.md")).content().contains(idle);
    assertThat(files.resolve("sweep.svg")).content().contains(answer);
    JsonNode json = JsonMapper.shared().readTree(files.resolve("sweep.json"));
    assertThat(json.at("/allCases/answer").asString()).isEqualTo(answer);
    assertThat(json.at("/neverActed/0").asString()).isEqualTo(idle);
    assertThat(sweep(scenario, REPLICAS + "2,3", "faults[0].crash.target=api-1,api-3"))
        .contains("reused", idle);
  }

  @Test
  void aPointWhoseOnlyFaultHitsNothingIsUndecided() {
    for (String runs : List.of("progress", "reused")) {
      Answer answer = answer(API, REPLICAS + "2,3", "faults[0].crash.target=api-3");

      assertThat(answer.code()).isEqualTo(2);
      assertThat(answer.err() + answer.out()).contains(runs, "'crash api-3' did not happen");
    }
  }

  @Test
  void theSummarySaysWhatWasNotTriedAndWhatPercentilesCover() {
    assertThat(sweep(API, REPLICAS + "1,6", ZONES))
        .contains(
            "nothing was tried between 1 and 6 replicas", "count failed operations as the slowest");
    assertThat(sweep(API, REPLICAS + "1,2,6", ZONES))
        .doesNotContain("nothing was tried", "never acted");
  }

  @Test
  void theChartOfFaultsAloneNamesTheWorstByAvailability() {
    answer(API.replace("crash", "pause"), "faults[0].pause.target=api-2,api-1");

    assertThat(folder.resolve("api/sweep-target/sweep.svg"))
        .content()
        .containsPattern("Worst case: api-1, [\\d.]+ % available; checks missed: availability")
        .contains("limit 70 %")
        .doesNotContain("p99");
  }
}
