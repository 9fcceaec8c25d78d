package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess.Done;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** In a folder, each scenario gets the verdict, the exit code and the files that it gets alone. */
@Tag("system")
class RunFolderLawTest {
  private static final Path ROOT = Path.of(System.getProperty("faultline.root", ".."));

  /** They hold wall times, or the checksum of a file that does. */
  private static final List<String> OF_WALL_TIME = List.of("report.html", ".faultline-checksums");

  @TempDir private Path folder;

  /** The recordings are short and cover every protocol; the failures do not end as expected. */
  @Tag("nightly")
  @Test
  void forEveryProtocol() throws IOException {
    Path release = ROOT.resolve("src-test/compat/50d419b1b");

    assertSameAsAlone(release.resolve("recordings"), release.resolve("failures"));
  }

  @Test
  void forLibraryScenarios() throws IOException {
    assertSameAsAlone(ROOT.resolve("scenarios/library/link"));
  }

  private void assertSameAsAlone(Path... folders) throws IOException {
    List<String> command =
        new ArrayList<>(List.of("run", "--json", "--jobs=4", "--out=" + folder.resolve("all")));
    Stream.of(folders).forEach(each -> command.add(each.toString()));

    String output = InProcess.run(command.toArray(String[]::new)).output();

    JsonNode all = JsonMapper.shared().readTree(output.replaceAll("(?m)^faultline: .*\\R", ""));
    assertThat(all.get("skipped")).isEmpty();
    assertThat(all.get("scenarios")).hasSizeGreaterThan(5);
    for (JsonNode scenario : all.get("scenarios")) {
      String file = scenario.get("file").asString();
      Done alone = InProcess.run("run", file, "--quiet", "--out=" + folder.resolve("alone"));
      assertThat(scenario.get("exitCode").intValue()).as(file).isEqualTo(alone.exit());
      assertThat(alone.output()).as(file).contains(scenario.get("message").asString());
    }
    assertThat(contents(folder.resolve("all")))
        .isNotEmpty()
        .isEqualTo(contents(folder.resolve("alone")));
  }

  /** Returns a hash of each file, by its path. */
  private static Map<String, Integer> contents(Path out) throws IOException {
    Map<String, Integer> contents = new TreeMap<>();
    try (Stream<Path> files = Files.walk(out)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String text =
            OF_WALL_TIME.stream().anyMatch(file::endsWith)
                ? ""
                : Files.readString(file, StandardCharsets.ISO_8859_1);
        contents.put(
            out.relativize(file).toString(),
            text.replaceAll("\"wallMillis\": [\\d.]+", "").hashCode());
      }
    }
    return contents;
  }
}
