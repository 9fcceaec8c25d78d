package dev.faultline.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.documentation.Modules;
import dev.faultline.testkit.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A checkout on macOS or Windows keeps only one of two files whose names differ in case alone. */
class FileNamesTest {
  @Test
  void noTwoSourcesDifferOnlyInCase() throws IOException {
    for (Path module : Modules.all()) {
      Path sources = Scenarios.ROOT.resolve(module).resolve("src");
      try (Stream<Path> files = Files.exists(sources) ? Files.walk(sources) : Stream.empty()) {
        assertThat(files.map(file -> file.toString().toLowerCase(Locale.ROOT)))
            .doesNotHaveDuplicates();
      }
    }
  }
}
