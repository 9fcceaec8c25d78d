package dev.faultline.distribution;

import static dev.faultline.distribution.BuildMachine.ROOT;
import static dev.faultline.distribution.BuildMachine.copy;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * Stands in for GitHub: runs the steps of {@code action.yml}, each time on a new runner, and keeps
 * caches and artifacts as folders.
 */
final class ActionRunner {
  private static final Pattern EXPRESSION = Pattern.compile("\\$\\{\\{ (\\S+) }}");
  private static final Pattern CONDITION = Pattern.compile("(always\\(\\) && )?(\\S+) == '(.*)'");

  private final Path folder;
  private final Path project;
  private final Map<String, Path> caches = new LinkedHashMap<>();
  private String server = "";
  private String repository = "";
  private int runs;

  /**
   * What one run of the action did.
   *
   * @param exit the exit code of the step that failed, or 0
   * @param artifact the folder of the uploaded files, which does not exist without an upload
   */
  record Result(int exit, String log, String summary, Path artifact, Map<String, String> outputs) {}

  /** Each run gets a copy of {@code project} as its workspace. */
  ActionRunner(Path folder, Path project) {
    this.folder = folder;
    this.project = project;
  }

  /** Makes the action come from a repository on a server, and not from a local path. */
  void comeFrom(String server, String repository) {
    this.server = server;
    this.repository = repository;
  }

  Result run(Map<String, String> inputs) throws IOException, InterruptedException {
    return new Job(folder.resolve("run " + ++runs)).run(inputs);
  }

  private final class Job {
    private final Path machine;
    private final Path workspace;
    private final Map<String, String> context = new HashMap<>();
    private final StringBuilder log = new StringBuilder();
    private int exit;

    Job(Path machine) throws IOException {
      this.machine = machine;
      this.workspace = Files.createDirectories(machine.resolve("workspace"));
      copy(project, workspace);
      Files.createDirectory(machine.resolve("temp"));
      Files.createFile(machine.resolve("summary"));
      context.put("github.action_repository", repository);
      context.put("github.run_id", Integer.toString(runs));
      context.put("github.run_attempt", "1");
    }

    Result run(Map<String, String> inputs) throws IOException, InterruptedException {
      JsonNode action = new YAMLMapper().readTree(ROOT.resolve("action.yml"));
      assertThat(action.at("/inputs").propertyNames()).containsAll(inputs.keySet());
      action
          .at("/inputs")
          .forEachEntry((name, input) ->
              context.put(
                  "inputs." + name, inputs.getOrDefault(name, input.at("/default").asString(""))));
      for (JsonNode step : action.at("/runs/steps")) {
        if (!isDue(step)) {
          continue;
        }
        if (step.has("run")) {
          runScript(step);
        } else {
          runAction(step);
        }
      }
      Map<String, String> outputs = new HashMap<>();
      action
          .at("/outputs")
          .forEachEntry((name, output) -> outputs.put(name, evaluate(output.at("/value"))));
      String summary = Files.readString(machine.resolve("summary"));
      return new Result(exit, log.toString(), summary, machine.resolve("artifact"), outputs);
    }

    private boolean isDue(JsonNode step) {
      if (!step.has("if")) {
        return exit == 0;
      }
      Matcher condition = CONDITION.matcher(step.at("/if").asString());
      assertThat(condition.matches()).as("a known condition: %s", step).isTrue();
      return (condition.group(1) != null || exit == 0)
          && valueOf(condition.group(2)).equals(condition.group(3));
    }

    private void runScript(JsonNode step) throws IOException, InterruptedException {
      String script = step.at("/run").asString();
      assertThat(script).as("inputs reach scripts only as variables").doesNotContain("${{");
      Path outputs = Files.createTempFile(machine, "outputs", "");
      Map<String, String> variables =
          new HashMap<>(
              Map.of(
                  "GITHUB_ACTIONS",
                  "true",
                  "GITHUB_ACTION_PATH",
                  ROOT.toAbsolutePath().toString(),
                  "GITHUB_OUTPUT",
                  outputs.toString(),
                  "GITHUB_SERVER_URL",
                  server,
                  "GITHUB_STEP_SUMMARY",
                  machine.resolve("summary").toString(),
                  "RUNNER_ARCH",
                  "X64",
                  "RUNNER_OS",
                  "Linux",
                  "RUNNER_TEMP",
                  machine.resolve("temp").toString()));
      step.at("/env").forEachEntry((name, value) -> variables.put(name, evaluate(value)));
      Installation.Done done =
          new Installation(workspace, variables)
              .type(List.of("bash", "-eo", "pipefail", "-c", script));
      exit = done.exit();
      log.append(done.output());
      for (String line : Files.readAllLines(outputs)) {
        String[] output = line.split("=", 2);
        context.put("steps." + step.at("/id").asString() + ".outputs." + output[0], output[1]);
      }
    }

    private void runAction(JsonNode step) throws IOException {
      Path path = workspace.resolve(evaluate(step.at("/with/path")));
      switch (step.at("/uses").asString().replaceFirst("@.*", "")) {
        case "actions/cache/restore" -> restore(evaluate(step.at("/with/restore-keys")), path);
        case "actions/cache/save" -> {
          if (Files.exists(path)) {
            caches.putIfAbsent(evaluate(step.at("/with/key")), path);
          }
        }
        case "actions/upload-artifact" -> {
          if (Files.exists(path)) {
            copy(path, machine.resolve("artifact"));
          }
        }
        default -> throw new AssertionError("an unknown action: " + step);
      }
    }

    private void restore(String prefix, Path path) throws IOException {
      List<String> keys = caches.keySet().stream().filter(key -> key.startsWith(prefix)).toList();
      if (!keys.isEmpty()) {
        copy(Objects.requireNonNull(caches.get(keys.getLast())), path);
      }
    }

    private String evaluate(JsonNode text) {
      return EXPRESSION
          .matcher(text.asString())
          .replaceAll(expression -> Matcher.quoteReplacement(valueOf(expression.group(1))));
    }

    private String valueOf(String name) {
      assertThat(name).matches(known -> context.containsKey(known) || known.startsWith("steps."));
      return context.getOrDefault(name, "");
    }
  }
}
