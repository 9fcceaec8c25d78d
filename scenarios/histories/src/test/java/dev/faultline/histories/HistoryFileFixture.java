package dev.faultline.histories;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.io.TempDir;

/** Writes the small histories of tests to a file. */
abstract class HistoryFileFixture {
  @TempDir Path folder;

  /** Converts {@code 0 ok read 1; ...} to history.txt. The type {@code did} is invoke, then ok. */
  static String events(String script) {
    return script
        .replaceAll("(\\d+) did ([^;]+)", "$1 invoke $2; $1 ok $2")
        .replaceAll(" *(\\S+) (\\w+) (\\w+) ([^;]+);?", "$1\t:$2\t:$3\t$4\n");
  }

  Path file(String text) {
    return file(text.getBytes(StandardCharsets.UTF_8));
  }

  Path file(byte[] bytes) {
    try {
      Files.deleteIfExists(folder.resolve("h"));
      return Files.write(folder.resolve("h"), bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  RecordedHistory read(String model, String text) {
    return HistoryReader.of(model).read(file(text));
  }

  void assertRefused(String model, String text, long line, String problem) {
    assertThatThrownBy(() -> read(model, text).check())
        .isInstanceOf(HistoryInputException.class)
        .hasMessageStartingWith(folder.resolve("h") + (line > 0 ? ":" + line : "") + ": ")
        .hasMessageContaining(problem);
  }

  static byte[] gzip(String text) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
    }
    return bytes.toByteArray();
  }
}
