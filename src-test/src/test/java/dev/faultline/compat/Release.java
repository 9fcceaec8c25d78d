package dev.faultline.compat;

import dev.faultline.values.Semantics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A release, with the files that it produced.
 *
 * @param commit the commit that was released, which names its folder
 * @param semantics the version of simulated behaviour of the runs that it stored
 */
record Release(String commit, Semantics semantics) {
  static final Path ROOT = Path.of(System.getProperty("faultline.root", ".."));
  static final Path COMPAT = ROOT.resolve("src-test/compat");

  /** What has been pinned since the latest release. */
  static final Path UNRELEASED = COMPAT.resolve("unreleased");

  /** Every release, oldest first. */
  static final List<Release> ALL =
      List.of(
          new Release("587f5d9e", Semantics.V1),
          new Release("95fdfa03", Semantics.V5),
          new Release("b8376b95", Semantics.V7),
          new Release("50d419b1b", Semantics.V8));

  static final Release FIRST = ALL.getFirst();
  static final Release LATEST = ALL.getLast();

  static Release of(String commit) {
    return ALL.stream().filter(each -> each.commit().equals(commit)).findFirst().orElseThrow();
  }

  Path file(String name) {
    return COMPAT.resolve(commit).resolve(name);
  }

  /** The entries of one of its folders, sorted; none if the release has no such folder. */
  List<Path> files(String folder) {
    if (Files.notExists(file(folder))) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(file(folder))) {
      return files.sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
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
