package dev.faultline.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobOutputsTest {
  @Test
  @Tag("system")
  void sweepsAndComparisonsLeaveOutagesEmpty(@TempDir Path out) throws IOException {
    InProcess.run(
        "sweep", "mapreduce/calm", "--vary", "system.config.slots=1,2", "--out", out.toString());
    List<String> csv = linesOf(out, ".csv");
    int column = List.of(csv.getFirst().split(",")).indexOf("outage_ms");
    assertThat(List.of(csv.get(1).split(",", -1)).subList(column, column + 2)).containsOnly("");
    InProcess.run(
        "compare", "mapreduce/calm", "--with", "system.config.slots=1", "--out", out.toString());
    assertThat(linesOf(out, "comparison.json"))
        .filteredOn(line -> line.contains("longestOutageMillis"))
        .hasSize(2)
        .allMatch(line -> line.contains("null"));
  }

  private static List<String> linesOf(Path folder, String suffix) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return Files.readAllLines(
          files.filter(file -> file.toString().endsWith(suffix)).findFirst().orElseThrow());
    }
  }
}
