package dev.faultline.spark.shared;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ZipArchivesTest {
  @Test
  void unpackingReplacesWhatAnEarlierAttemptLeft(@TempDir Path folder) throws IOException {
    Path archive = folder.resolve("files.zip");
    ZipArchives.write(
        archive,
        zip -> {
          zip.putNextEntry(new ZipEntry("file"));
          zip.write("whole".getBytes(StandardCharsets.UTF_8));
        });
    Path file = Files.writeString(folder.resolve("file"), "wh");

    ZipArchives.unpack(archive, "", folder);

    assertThat(file).hasContent("whole");
  }
}
