package dev.faultline.compat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The files that the release produced. */
final class Release {
  static final Path ROOT = Path.of(System.getProperty("faultline.root", ".."));
  static final Path FOLDER = ROOT.resolve("src-test/compat");

  private Release() {}

  /** The lines of a file, without comments and blank lines. */
  static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file).stream()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
