package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Campaigns over the probe, from the command line. */
abstract class Fuzzing {
  /** The probe keeps nothing on its disk and answers from one place, so nothing may go wrong. */
  static final String CALM = "fuzz: { keep: [system, network], faults: [] }";

  @TempDir Path folder;
  Shell shell;

  @BeforeEach
  void open() {
    shell = Shell.in(folder);
  }

  Answer fuzz(Path scenario, String... options) {
    return fuzz(shell, scenario, options);
  }

  Answer fuzz(Shell with, Path scenario, String... options) {
    List<String> all = new ArrayList<>(List.of(options));
    all.addAll(List.of("--no-canary", "--out", folder.resolve("out").toString()));
    return with.probe("fuzz", scenario, all.toArray(String[]::new));
  }

  Answer fuzzWithCanary(Path scenario, String... options) {
    return fuzzWithCanary(shell, scenario, options);
  }

  Answer fuzzWithCanary(Shell with, Path scenario, String... options) {
    List<String> all = new ArrayList<>(List.of(options));
    all.addAll(List.of("--no-shrink", "--out", folder.resolve("out").toString()));
    return with.probe("fuzz", scenario, all.toArray(String[]::new));
  }

  static JsonNode campaign(Answer answer) {
    return JsonMapper.shared().readTree(answer.out()).at("/campaigns/0");
  }

  /** The only finding of a scenario whose name begins so. */
  Path only(String scenario, String prefix) {
    try (Stream<Path> findings =
        Files.list(folder.resolve("out").resolve(scenario).resolve("fuzz"))) {
      List<Path> found =
          findings.filter(path -> path.getFileName().toString().startsWith(prefix)).toList();
      assertThat(found).hasSize(1);
      return found.getFirst();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Map<String, String> contents(Path group) {
    Map<String, String> contents = new TreeMap<>();
    for (String name : List.of("minimal.yaml", "found.yaml", "failure.txt")) {
      contents.put(name, Shell.read(group.resolve(name)));
    }
    return contents;
  }
}
