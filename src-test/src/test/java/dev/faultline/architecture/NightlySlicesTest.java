package dev.faultline.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.documentation.Modules;
import dev.faultline.testkit.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** A nightly test that is in no slice of {@code .ci/nightly} would never run. */
class NightlySlicesTest {
  private static final Pattern TAG = Pattern.compile("@([\\w.]+\\.)?Tag\\(\"nightly\"\\)");
  private static final Pattern TEST_FILE = Pattern.compile(".*(Test|Tests|Properties)\\.java");

  /** The tests of these modules have no tag, because they run only with {@code -Dnightly}. */
  private static final List<Path> NIGHTLY_MODULES =
      List.of(Path.of("src-test/guests/findings"), Path.of("src-test/guests/kafka"));

  private record TestClass(Path module, String name) {}

  @Test
  void eachNightlyTestIsInExactlyOneSlice() throws IOException {
    Stream<TestClass> listed =
        lines().stream()
            .flatMap(words ->
                words.stream().skip(2).map(name -> new TestClass(Path.of(words.get(1)), name)));

    assertThat(listed).containsExactlyInAnyOrderElementsOf(nightlyTests());
  }

  @Test
  void theWorkflowRunsEachSlice() throws IOException {
    JsonNode job =
        new YAMLMapper()
            .readTree(Scenarios.ROOT.resolve(".github/workflows/nightly.yml"))
            .at("/jobs/tests");

    assertThat(job.at("/strategy/matrix/slice").valueStream().map(JsonNode::asString))
        .containsExactlyElementsOf(lines().stream().map(List::getFirst).distinct().toList());
    assertThat(job.findValuesAsString("run")).containsExactly(".ci/nightly \"$SLICE\"");
  }

  private static List<List<String>> lines() throws IOException {
    return Files.readAllLines(Scenarios.ROOT.resolve(".ci/nightly-slices")).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(line -> List.of(line.split(" +")))
        .toList();
  }

  private static List<TestClass> nightlyTests() throws IOException {
    List<TestClass> tests = new ArrayList<>();
    for (Path module : Modules.all()) {
      for (Path file : testSources(module)) {
        String name = file.getFileName().toString();
        if (TAG.matcher(Files.readString(file)).find()
            || (NIGHTLY_MODULES.contains(module) && TEST_FILE.matcher(name).matches())) {
          tests.add(new TestClass(module, name.replace(".java", "")));
        }
      }
    }
    return tests;
  }

  private static List<Path> testSources(Path module) throws IOException {
    Path folder = Scenarios.ROOT.resolve(module).resolve("src/test/java");
    try (Stream<Path> files = Files.exists(folder) ? Files.walk(folder) : Stream.empty()) {
      return files.filter(file -> file.toString().endsWith(".java")).toList();
    }
  }
}
