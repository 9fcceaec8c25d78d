package dev.faultline.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What the commands report of stored runs equals the golden files, and has every field of the
 * releases. {@code -Dgolden.update=true} rewrites the golden files, but cannot accept a lost field.
 */
@Execution(ExecutionMode.CONCURRENT)
class OutputsTest {
  private static final Path GOLDEN = Release.COMPAT.resolve("golden");
  private static final List<String> GOLDEN_OUTPUTS =
      List.of("summary.txt", "result.json", "comparison.txt", "sweep.csv");
  private static final PinnedFields RELEASED = PinnedFields.released();

  /** The cases whose names begin with a match of {@code faultline.golden.only}, or all. */
  static List<String> selected() {
    Pattern only = Pattern.compile(System.getProperty("faultline.golden.only", ""));
    return Outputs.cases().stream().filter(name -> only.matcher(name).lookingAt()).toList();
  }

  @Tag("system")
  @ParameterizedTest(name = "{0}")
  @MethodSource("selected")
  void outputsKeepTheReleasedFieldsAndEqualTheGoldenFiles(String name, @TempDir Path folder)
      throws IOException {
    Map<String, String> outputs = Outputs.of(name, folder);

    SoftAssertions all = new SoftAssertions();
    all.assertThat(RELEASED.missing(name, outputs)).as("released fields that are gone").isEmpty();
    for (String output : name.equals(Outputs.OTHERS) ? List.<String>of() : GOLDEN_OUTPUTS) {
      Path golden = GOLDEN.resolve(name).resolve(output);
      if (Boolean.getBoolean("golden.update")) {
        Files.createDirectories(golden.getParent());
        Files.writeString(golden, outputs.get(output));
      }
      all.assertThat(golden)
          .as("if the change is intended, run OutputsTest with -Dgolden.update=true")
          .hasContent(outputs.get(output));
    }
    all.assertAll();
  }

  @Test
  void aLostFieldOrColumnIsFound() {
    PinnedFields pinned =
        new PinnedFields(
            List.of(
                "result.json\t.faults[].id\t*",
                "result.json\t.log\tkafka",
                "sweep.csv\tp99_ms\t*",
                "sweep.csv\tseed\t*"));
    Map<String, String> renamed =
        Map.of("result.json", "{\"faults\": [{\"name\": 1}]}", "sweep.csv", "seed,p99\n1,2\n");

    assertThat(pinned.missing("raft", renamed))
        .containsExactly("result.json .faults[].id", "sweep.csv p99_ms");
    assertThat(pinned.missing("kafka", renamed)).contains("result.json .log");
    assertThat(RELEASED.missing("kafka", renamed)).contains("result.json .log.topics[].name");
  }

  @Test
  void anEmptyArrayHasLostNoField() {
    PinnedFields pinned = new PinnedFields(List.of("result.json\t.faults[].id\t*"));

    assertThat(pinned.missing("raft", Map.of("result.json", "{\"faults\": []}"))).isEmpty();
    assertThat(pinned.missing("raft", Map.of("result.json", "{}"))).hasSize(1);
  }
}
