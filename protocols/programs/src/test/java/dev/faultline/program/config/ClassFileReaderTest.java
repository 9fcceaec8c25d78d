package dev.faultline.program.config;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassFileReaderTest {
  @Test
  void explainsHowToUnpackASpringBootJar(@TempDir Path folder) throws IOException {
    Path jar = folder.resolve("app.jar");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry("BOOT-INF/classes/kv/App.class"));
    }
    assertThatThrownBy(
            () -> new ClassFileReader(List.of(jar.toString())).hierarchy("main", "kv.App"))
        .hasMessageContaining("-Djarmode=tools");
  }
}
