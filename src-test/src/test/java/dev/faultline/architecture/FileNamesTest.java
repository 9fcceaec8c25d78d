package dev.faultline.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.documentation.Modules;
import dev.faultline.testkit.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FileNamesTest {
  /**
   * A checkout on macOS or Windows keeps only one of two files whose names differ in case alone.
   */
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

  /**
   * A registration is named after its interface. Nothing else fails if that type moves: its
   * providers just vanish.
   */
  @Test
  void eachServiceRegistrationNamesATypeThatExists() throws IOException {
    List<String> types = new ArrayList<>();
    for (Path module : Modules.all()) {
      Path folder = Scenarios.ROOT.resolve(module).resolve("src/main/resources/META-INF/services");
      try (Stream<Path> files = Files.exists(folder) ? Files.list(folder) : Stream.empty()) {
        files.forEach(file -> types.add(file.getFileName().toString()));
      }
    }

    assertThat(types)
        .filteredOn(type -> type.startsWith("dev.faultline."))
        .isNotEmpty()
        .allSatisfy(type ->
            assertThat(ClassLoader.getSystemResource(type.replace('.', '/') + ".class"))
                .as(type)
                .isNotNull());
  }
}
