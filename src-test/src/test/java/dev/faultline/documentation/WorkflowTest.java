package dev.faultline.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.library.BuiltInModels;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * The files for GitHub Actions, Kubernetes and Slurm. The test stands in for each scheduler: bash
 * expands the file's scripts with the scheduler's variables, and the resulting commands are run.
 */
@Tag("system")
class WorkflowTest {
  private static final YAMLMapper YAML = new YAMLMapper();
  private static final String WORKFLOW = ".github/workflows/fuzz.yml";

  /** Runs the tasks of an array one by one, and the merge only if it depends on the array. */
  private static final String SBATCH =
      """
      sbatch() {
        local option last=0 dependency= script
        for option; do
          case $option in
            --array=1-*) last=${option#*-*-*-} ;;
            --dependency=*) dependency=${option#*=} ;;
            --wrap=*) script=${option#*=} ;;
          esac
        done
        for ((task = 1; task <= last; task++)); do SLURM_ARRAY_TASK_ID=$task sh -c "$script"; done
        if [[ $dependency == afterany:7 ]]; then sh -c "$script"; fi
        echo '7;cluster'
      }
      """;

  @TempDir private Path folder;
  private CommandExecutor executor;

  @BeforeEach
  void installRecorder() throws IOException {
    executor = new CommandExecutor(folder);
    executor.write("faultline", "#!/bin/sh\necho \"./faultline $*\" >>commands\n");
    assertThat(folder.resolve("faultline").toFile().setExecutable(true)).isTrue();
  }

  @AfterEach
  void close() {
    executor.close();
  }

  @Tag("nightly")
  @Test
  void theNightlyMatrixRunsAndMerges() throws IOException, InterruptedException {
    JsonNode jobs = YAML.readTree(read(WORKFLOW)).at("/jobs");
    JsonNode matrix = jobs.at("/shard/strategy/matrix/shard");
    JsonNode fuzz = step(jobs.at("/shard"), "run", "./faultline");
    for (JsonNode index : matrix) {
      String shard =
          fuzz.at("/env/SHARD")
              .asString()
              .replace("${{ matrix.shard }}", index.asString())
              .replace("${{ strategy.job-total }}", Integer.toString(matrix.size()));
      bash(
          fuzz.at("/run").asString(),
          Map.of("SHARD", shard, "SCENARIOS", scenarios(), "GITHUB_SHA", "3f786850"));
    }
    runCommands();
    Files.move(
        artifactFolder(jobs.at("/shard"), "actions/upload-artifact"),
        artifactFolder(jobs.at("/merge"), "actions/download-artifact"));
    bash(step(jobs.at("/merge"), "run", "./faultline").at("/run").asString(), Map.of());

    // Two seeds need not reach every coverage goal.
    assertThat(runCommands().exit()).isIn(0, 2);
    assertThat(Files.readString(folder.resolve("faultline-out/fuzz.xml")).split("<testsuite "))
        .hasSize(scenarios().split(" ").length + 1);
  }

  @Test
  void theNightlyMatrixCoversEveryProtocol() throws IOException {
    ScenarioLoader loader = new ScenarioLoader(Protocols.installed());

    assertThat(Stream.of(scenarios().split(" ")))
        .map(name -> Page.ROOT.resolve("scenarios/library/" + name + ".yaml"))
        .map(file -> loader.load(file, List.of()).system().protocol())
        .containsAll(BuiltInModels.names());
  }

  @Test
  void theKubernetesJobsRunAndMerge() throws IOException, InterruptedException {
    String[] jobs = read("docs/examples/kubernetes-job.yaml").split("\n---\n");
    JsonNode shards = YAML.readTree(jobs[0]).at("/spec");
    assertThat(shards.at("/completionMode").asString()).isEqualTo("Indexed");
    for (int index = 0; index < shards.at("/completions").asInt(); index++) {
      bash(
          script(shards),
          Map.of("JOB_COMPLETION_INDEX", Integer.toString(index), "BASE_SEED", "first"));
    }
    bash(script(YAML.readTree(jobs[1]).at("/spec")), Map.of());

    assertThat(runCommands().output()).contains("raft-calm: no violation in 2 seeds");
  }

  @Tag("nightly")
  @Test
  void theSlurmArrayRunsAndMerges() throws IOException, InterruptedException {
    bash(SBATCH + read("docs/examples/slurm-array.sh"), Map.of("BASE_SEED", "first"));

    assertThat(runCommands().output()).contains("raft-calm: no violation in 2 seeds");
  }

  private static String scenarios() throws IOException {
    return YAML.readTree(read(WORKFLOW)).at("/env/SCENARIOS").asString();
  }

  private static JsonNode step(JsonNode job, String key, String text) {
    return job.at("/steps")
        .valueStream()
        .filter(step -> step.path(key).asString("").contains(text))
        .findFirst()
        .orElseThrow();
  }

  private Path artifactFolder(JsonNode job, String action) {
    return folder.resolve(step(job, "uses", action).at("/with/path").asString());
  }

  private static String script(JsonNode jobSpec) {
    return jobSpec.at("/template/spec/containers/0/command/2").asString();
  }

  private static String read(String file) throws IOException {
    return Files.readString(Page.ROOT.resolve(file));
  }

  /** Runs a script, in which {@code ./faultline} only records its arguments. */
  private void bash(String script, Map<String, String> variables)
      throws IOException, InterruptedException {
    Map<String, String> all = new HashMap<>(variables);
    all.put("SEEDS", "2");
    ProcessBuilder bash = new ProcessBuilder("bash", "-c", script).directory(folder.toFile());
    bash.environment().putAll(all);
    Process process = bash.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }

  /** Runs the recorded commands, and returns the result of the last. Shards must succeed. */
  private CommandExecutor.Done runCommands() throws IOException, InterruptedException {
    Path recorded = folder.resolve("commands");
    CommandExecutor.Done last = new CommandExecutor.Done(-1, "no command was recorded");
    for (String command : Files.readAllLines(recorded)) {
      boolean isShard = command.contains("--shard");
      last = executor.type(command.replace(" --canary", ""));
      assertThat(isShard && last.exit() != 0).as("%s%n%s", command, last.output()).isFalse();
    }
    Files.delete(recorded);
    return last;
  }
}
