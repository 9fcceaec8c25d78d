package dev.faultline.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LicencesTest {
  private static final Path DIST = Path.of(System.getProperty("faultline.dist", "missing"));
  private static final String OURS =
      "(faultline|histories|maelstrom|programs|protocols|reports|scenarios|simulator)(-.*)?";

  @Test
  @DisplayName("the package tells the licence of every library in it, and of no other")
  void everyLibraryHasItsLicence() throws IOException {
    assumeThat(DIST.resolve("lib")).isDirectory();
    String table = Files.readString(DIST.resolve("licences/README.md"));
    assertThat(inCode(table)).containsExactlyElementsOf(libraries());
    assertThat(matches("\\]\\(([^)]+)\\)", table))
        .isNotEmpty()
        .allSatisfy(text -> assertThat(DIST.resolve("licences").resolve(text)).isNotEmptyFile());
    assertThat(DIST.resolve("LICENSE")).content().contains("Apache License");
  }

  private static Set<String> libraries() throws IOException {
    try (Stream<Path> files = Files.list(DIST.resolve("lib"))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".jar"))
          .map(name -> name.replaceFirst("(-\\d[^-]*)?\\.jar$", ""))
          .filter(name -> !name.matches(OURS))
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }

  /** The names in the first column. */
  private static Set<String> inCode(String table) {
    return table
        .lines()
        .filter(line -> line.startsWith("| `"))
        .flatMap(row -> matches("`([^`]+)`", row.split("\\|", -1)[1]).stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> matches(String pattern, String text) {
    return Pattern.compile(pattern)
        .matcher(text)
        .results()
        .map((MatchResult match) -> match.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
