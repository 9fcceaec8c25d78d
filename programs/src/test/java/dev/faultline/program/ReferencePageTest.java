package dev.faultline.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReferencePageTest {

  private static final Path PAGE = Path.of("docs/reference/programs.md");

  @Test
  void eachFeatureNamesTestsThatExist() throws Exception {
    Path root = Path.of(Files.exists(PAGE) ? "." : "..");
    List<String> classes;
    try (Stream<Path> files = Files.walk(root.resolve("programs/src/test/java"))) {
      classes =
          files.map(file -> "`" + file.getFileName().toString().replace(".java", "`")).toList();
    }
    List<String> named =
        Stream.of(Files.readString(root.resolve(PAGE)).split("\n\n"))
            .filter(block -> block.startsWith("| feature |"))
            .flatMap(table -> table.lines().skip(2))
            .flatMap(row -> Stream.of(row.replaceFirst(".*\\| (.*) \\|", "$1").split(", ")))
            .toList();
    assertThat(named).isNotEmpty().isSubsetOf(classes);
  }
}
