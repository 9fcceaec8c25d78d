package dev.faultline.compat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A release, with the files that it produced.
 *
 * @param commit the commit that was released, which names its folder
 */
record Release(String commit) {
  static final Path ROOT = Path.of(System.getProperty("faultline.root", ".."));
  static final Path COMPAT = ROOT.resolve("src-test/compat");

  /** What has been pinned since the latest release. */
  static final Path UNRELEASED = COMPAT.resolve("unreleased");

  /** Every release, oldest first. */
  static final List<Release> ALL = List.of(new Release("587f5d9e"), new Release("95fdfa03"));

  static final Release FIRST = ALL.getFirst();
  static final Release LATEST = ALL.getLast();

  Path file(String name) {
    return COMPAT.resolve(commit).resolve(name);
  }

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

  @Override
  public String toString() {
    return commit;
  }
}
