package dev.faultline.cli.watch;

import dev.faultline.scenario.ScenarioException;
import dev.faultline.values.NumberFormats;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The state at one time of a file, of the files below a folder, or of the jars of {@code DIR/*}.
 */
final class FileSnapshot {
  static final int MAX_FILES = 100_000;

  /** The coarsest resolution of modification times in common use, which is that of FAT. */
  private static final Duration TIME_RESOLUTION = Duration.ofSeconds(2);

  /** How long a file may be empty between the truncation and the write of a save in place. */
  private static final Duration SAVE_TIME = Duration.ofMillis(500);

  private static final long MAX_REREAD_BYTES = 1 << 20;

  private final Instant taken = Instant.now();
  private final Path input;
  private final List<Path> outputs;
  private final Map<Path, Version> versions = new HashMap<>();

  /**
   * Only a single file has a checksum. With it, a command that rewrites its own input, as {@code
   * run} does with a recording, does not start itself forever.
   */
  private OptionalLong checksum = OptionalLong.empty();

  /** The file key tells a file from one that was moved into its place with the same time. */
  private record Version(long size, FileTime modified, @Nullable Object fileKey) {}

  private FileSnapshot(Path input, List<Path> outputs) {
    this.input = input;
    this.outputs = outputs;
  }

  /**
   * Takes a snapshot. All paths are absolute.
   *
   * @param outputs files and folders below a folder that are left out, except for code
   * @throws ScenarioException if a folder has too many files
   */
  static FileSnapshot of(Path input, List<Path> outputs) {
    FileSnapshot snapshot = new FileSnapshot(input, outputs).refreshed();
    if (snapshot.versions.size() > MAX_FILES) {
      throw new ScenarioException(
          input
              + ": --watch expected at most "
              + NumberFormats.count(MAX_FILES)
              + " files, got more");
    }
    return snapshot;
  }

  /** Takes another snapshot of the same input. */
  FileSnapshot refreshed() {
    FileSnapshot next = blank();
    next.scan();
    Version file = next.versions.get(input);
    if (file != null) {
      if (checksum.isPresent() && isBeingSaved(file)) {
        return this;
      }
      next.checksum = isChecksumValidFor(file) ? checksum : checksum(input);
    }
    return next;
  }

  /** Returns whether this is a single file that has been written since, with whatever content. */
  boolean isRewritten() {
    if (checksum.isEmpty()) {
      return false;
    }
    FileSnapshot now = blank();
    now.scan();
    return now.versions.containsKey(input) && !now.versions.equals(versions);
  }

  /** Returns a snapshot of the same input without files, from which any file differs. */
  FileSnapshot blank() {
    return new FileSnapshot(input, outputs);
  }

  private static boolean isBeingSaved(Version file) {
    return file.size() == 0 && file.modified().toInstant().plus(SAVE_TIME).isAfter(Instant.now());
  }

  /** A file that was new when it was read may be written again with the same size and time. */
  private boolean isChecksumValidFor(Version file) {
    boolean wasNew = file.modified().toInstant().plus(TIME_RESOLUTION).isAfter(taken);
    return checksum.isPresent()
        && file.equals(versions.get(input))
        && (!wasNew || file.size() > MAX_REREAD_BYTES);
  }

  Set<Path> files() {
    return versions.keySet();
  }

  /** Returns the files that were created, modified or deleted since an earlier snapshot. */
  List<Path> differingFrom(FileSnapshot earlier) {
    if (checksum.isPresent() || earlier.checksum.isPresent()) {
      return checksum.equals(earlier.checksum) ? List.of() : List.of(input);
    }
    return Stream.concat(files().stream(), earlier.files().stream())
        .filter(file -> !Objects.equals(versions.get(file), earlier.versions.get(file)))
        .distinct()
        .toList();
  }

  private void scan() {
    boolean isWildcard = "*".equals(name(input));
    Path root = isWildcard ? input.resolveSibling("") : input;
    try {
      Files.walkFileTree(
          root,
          Set.of(FileVisitOption.FOLLOW_LINKS),
          isWildcard ? 1 : Integer.MAX_VALUE,
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
              return !folder.equals(root) && isEditorFile(folder)
                  ? FileVisitResult.SKIP_SUBTREE
                  : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes found) {
              if (found.isRegularFile()
                  && (isWildcard ? name(file).endsWith(".jar") : isInput(file))) {
                versions.put(
                    file, new Version(found.size(), found.lastModifiedTime(), found.fileKey()));
              }
              return versions.size() > MAX_FILES
                  ? FileVisitResult.TERMINATE
                  : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException missing) {
              return FileVisitResult.CONTINUE;
            }
          });
    } catch (IOException e) {
      // A folder was deleted while it was listed; the next snapshot shows the outcome.
    }
  }

  private boolean isInput(Path file) {
    String name = name(file);
    return file.equals(input)
        || (!isEditorFile(file)
            && (name.endsWith(".class")
                || name.endsWith(".jar")
                || outputs.stream().noneMatch(file::startsWith)));
  }

  /** Editors keep their locks and backups in such files, and Git its data. */
  private static boolean isEditorFile(Path file) {
    String name = name(file);
    return name.startsWith(".") || name.startsWith("#") || name.endsWith("~");
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }

  private static OptionalLong checksum(Path file) {
    CRC32C sum = new CRC32C();
    try (InputStream bytes = new CheckedInputStream(Files.newInputStream(file), sum)) {
      bytes.transferTo(OutputStream.nullOutputStream());
      return OptionalLong.of(sum.getValue());
    } catch (IOException e) {
      return OptionalLong.empty();
    }
  }
}
