package dev.faultline.laws;

import static dev.faultline.laws.CoreSystem.pick;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.cli.InProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Each column of {@code compare} and each point of {@code sweep} equals {@code run} with the same
 * settings.
 *
 * <p>Both continue after a violation, so the run is that of {@code --keep-going}. A sweep marks a
 * passing run as missed if busy clients skipped operations, which this load never makes them do.
 */
@Tag("system")
class ComparisonLawTest {
  private static final int SECONDS = 10;

  @TempDir private Path folder;

  static Stream<CoreScenario> scenarios() {
    return CoreScenario.sample(40);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("scenarios")
  void aColumnAndAPointEqualTheRun(CoreScenario drawn) throws IOException {
    RandomGenerator random = new SplittableRandom(~drawn.seed());
    CoreScenario scenario = withRepeatedFault(drawn.withSeconds(SECONDS), random);
    String text = scenario.yaml() + pick(random, "", "history: full\n", "measure: { from: 2s }\n");
    String file = Files.writeString(folder.resolve("case.yaml"), text).toString();
    String setting = setting(scenario, random);
    List<String> run = List.of("run", file, "--set", setting, "--keep-going");
    List<String> compare = List.of("compare", file, "--with", setting);

    JsonNode alone = json(run);
    assertColumn(json(compare).at("/runs/1"), alone);
    assertPoint(json(List.of("sweep", file, "--vary", setting)).at("/runs/0"), alone);
    // These outputs take more runs, and depend less on the scenario.
    if (random.nextInt(5) == 0) {
      assertColumn(json(compare).at("/runs/0"), json(List.of("run", file, "--keep-going")));
      assertRow(output(compare), output(run));
    }
  }

  /** A rule that fires several times is more likely to meet another holder of a role. */
  private static CoreScenario withRepeatedFault(CoreScenario scenario, RandomGenerator random) {
    String target = pick(random, scenario.setup().targets().getFirst(), "{ random: 1 }");
    return random.nextBoolean()
        ? scenario
        : scenario.withFaults(
            List.of("{ every: 3s, from: 3s, for: 1500ms, crash: { target: " + target + " } }"));
  }

  private static String setting(CoreScenario scenario, RandomGenerator random) {
    String own =
        switch (scenario.setup().protocol()) {
          case "raft" -> replicatedLogSetting("multi-paxos", random);
          case "multi-paxos" -> replicatedLogSetting("raft", random);
          case "paxos" -> "system.nodes=7";
          case "two-phase-commit" ->
              pick(random, "system.nodes=5", "system.protocol=three-phase-commit");
          case "saga" -> "system.protocol=" + pick(random, "saga-by-events", "two-phase-commit");
          default -> pick(random, "system.config.policy=p2c", "system.nodes.servers=6");
        };
    return pick(random, own, own, own, "network.latency=7ms", "recovery=false");
  }

  private static String replicatedLogSetting(String other, RandomGenerator random) {
    return pick(
        random, "system.protocol=" + other, "system.nodes=7", "system.config.heartbeat=20ms");
  }

  private static void assertColumn(JsonNode column, JsonNode run) {
    for (String field :
        List.of(
            "/fingerprint",
            "/verdict",
            "/uncheckedProblems",
            "/latencyMillis/p50",
            "/latencyMillis/p99",
            "/latencyMillis/max",
            "/latencyMillis/mean")) {
      assertThat(column.at(field).asOptional()).as(field).isEqualTo(run.at(field).asOptional());
    }
    assertThat(column.get("operations")).isEqualTo(run.at("/availability/counted"));
    assertThat(column.get("succeeded")).isEqualTo(run.at("/availability/succeeded"));
    assertThat(column.get("availability")).isEqualTo(run.at("/availability/share"));
    assertClose(column, "longestOutageMillis", longestOutage(run));
  }

  private static void assertPoint(JsonNode point, JsonNode run) {
    assertThat(point.get("fingerprint")).isEqualTo(run.get("fingerprint"));
    assertThat(
            point
                .get("result")
                .asString()
                .replace("hold", "pass")
                .replaceAll("missed|broken", "violation"))
        .isEqualTo(run.get("verdict").asString());
    assertClose(point, "due", run.at("/availability/counted").asDouble());
    assertClose(point, "succeeded", run.at("/availability/succeeded").asDouble());
    assertClose(point, "messages", run.get("messages").asDouble());
    assertClose(point, "longest_outage_ms", longestOutage(run));
    for (String figure : List.of("p50", "p90", "p99", "max", "mean")) {
      assertClose(point, figure + "_ms", run.at("/latencyMillis/" + figure).asDouble(0));
    }
    if (run.path("faults").size() == 1) {
      JsonNode fault = run.at("/faults/0");
      assertClose(point, "fault_lost", fault.path("lost").asDouble(0));
      for (String time : List.of("detect", "recover")) {
        assertClose(point, time + "_ms", fault.path(time + "Millis").asDouble(0));
      }
    }
  }

  /** The table's row has the latency, the availability and the verdict of the summary. */
  private static void assertRow(String comparison, String summary) {
    String row =
        comparison
            .lines()
            .filter(line -> line.matches(".*  (PASS|VIOLATION|UNDECIDED).*"))
            .toList()
            .get(1);
    Matcher figures =
        Pattern.compile(
                "(?ms)^(PASS|VIOLATION|UNDECIDED).*?p50 (\\S+ \\S+) .*?p99 (\\S+ \\S+) .*?max (\\S+ \\S+)"
                    + ".*?^  availability +(\\S+ %)")
            .matcher(summary);
    assertThat(figures.find()).as(summary).isTrue();
    assertThat(row)
        .containsSubsequence(
            figures.group(2),
            figures.group(3),
            figures.group(4),
            figures.group(5),
            figures.group(1));
  }

  private static double longestOutage(JsonNode run) {
    return run.at("/availability/outages")
        .valueStream()
        .mapToDouble(
            outage -> outage.get("toMillis").asDouble() - outage.get("fromMillis").asDouble())
        .max()
        .orElse(0);
  }

  /** Numbers are cut off after six decimals. */
  private static void assertClose(JsonNode object, String field, double expected) {
    assertThat(object.required(field).asDouble(0)).as(field).isCloseTo(expected, within(1e-5));
  }

  private static JsonNode json(List<String> command) {
    String output = "\n" + output(command, "--json");
    assertThat(output).contains("\n{");
    return JsonMapper.shared()
        .readTree(output.substring(output.indexOf("\n{"), output.lastIndexOf("\n}") + 2));
  }

  private static String output(List<String> command, String... options) {
    List<String> words = new ArrayList<>(command);
    words.add("--no-files");
    words.addAll(List.of(options));
    return InProcess.run(words.toArray(String[]::new)).output();
  }
}
