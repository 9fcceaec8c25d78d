package dev.faultline.output.record;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Resolves paths, and inspects the files and folders at them. It changes none. */
public final class FilePaths {
  private FilePaths() {}

  /** Returns whether this is a file, not a link, with exactly this text. */
  public static boolean hasText(Path file, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    try {
      return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
          && Files.size(file) == bytes.length
          && Arrays.equals(Files.readAllBytes(file), bytes);
    } catch (IOException unreadable) {
      return false;
    }
  }

  static boolean isCopy(Path one, Path other) throws IOException {
    try {
      return Files.isRegularFile(one, LinkOption.NOFOLLOW_LINKS)
          && Files.isRegularFile(other)
          && Files.mismatch(one, other) < 0;
    } catch (NoSuchFileException replacedByAnotherCommand) {
      return false;
    }
  }

  static boolean hasOnly(Path file, Predicate<String> isOwnLine) throws IOException {
    // Every byte is a character of this encoding, so a torn UTF-8 sequence is no error.
    try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
      return lines.allMatch(isOwnLine);
    }
  }

  /** Lists a folder without its checksums. */
  static List<Path> entries(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.filter(entry -> !entry.endsWith(FolderChecksums.FILE)).sorted().toList();
    }
  }

  static Path withSuffix(Path path, String suffix) {
    String name = String.valueOf(path.getFileName());
    int dot = name.lastIndexOf('.');
    return path.resolveSibling(
        dot > 0 ? name.substring(0, dot) + suffix + name.substring(dot) : name + suffix);
  }

  static Path parent(Path path) {
    return path.toAbsolutePath().resolveSibling("");
  }

  /** Resolves symbolic links, if the path exists and is no pipe. */
  public static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException absent) {
      return path.toAbsolutePath().normalize();
    }
  }

  /** Like {@link #real}, but a symbolic link stands for itself. */
  static Path location(Path path) {
    Path name = path.getFileName();
    return name == null ? path : real(parent(path)).resolve(name);
  }
}
