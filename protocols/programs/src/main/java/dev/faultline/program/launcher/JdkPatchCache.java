package dev.faultline.program.launcher;

import dev.faultline.program.server.RealFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The folder that holds the patches of each JDK. */
record JdkPatchCache(Path folder) {

  private static final Duration MAX_UNUSED = Duration.ofDays(30);

  /** The names of patches. The launcher script keeps other files in the same folder. */
  private static final Pattern PATCHES = Pattern.compile("jdk-[0-9].*-[0-9a-f]+");

  static JdkPatchCache ofUser() {
    return of(System.getenv());
  }

  /** Like the launcher script, this prefers {@code HOME} to the account's home folder. */
  static JdkPatchCache of(Map<String, String> variables) {
    return new JdkPatchCache(
        folder(variables, "XDG_CACHE_HOME")
            .or(() -> folder(variables, "HOME").map(home -> home.resolve(".cache")))
            .orElseGet(() -> Path.of(System.getProperty("user.home"), ".cache"))
            .resolve("faultline")
            .toAbsolutePath());
  }

  private static Optional<Path> folder(Map<String, String> variables, String name) {
    return Optional.ofNullable(variables.get(name)).map(Path::of).filter(Path::isAbsolute);
  }

  /** Returns why the folder cannot be used, if so. */
  Optional<String> problem() {
    Path existing = folder;
    while (existing != null && !Files.exists(existing)) {
      existing = existing.getParent();
    }
    return existing != null && Files.isDirectory(existing) && Files.isWritable(existing)
        ? Optional.empty()
        : Optional.of(
            "programs need a cache, and "
                + folder
                + " cannot be written; set XDG_CACHE_HOME to another folder");
  }

  /** Marks these patches as used, and deletes those that have not been used for a month. */
  void use(Path patches) {
    Instant now = Instant.now();
    try (Stream<Path> entries = Files.list(folder)) {
      Files.setLastModifiedTime(patches, FileTime.from(now));
      for (Path entry :
          entries
              .filter(each -> PATCHES.matcher(String.valueOf(each.getFileName())).matches())
              .toList()) {
        if (Files.getLastModifiedTime(entry).toInstant().isBefore(now.minus(MAX_UNUSED))) {
          delete(entry);
        }
      }
    } catch (IOException | UncheckedIOException ignored) {
      // Another process may be deleting them too, and old patches do no harm.
    }
  }

  private static void delete(Path patches) throws IOException {
    // Half of the patches must never be taken for all.
    RealFiles.deleteTree(Files.move(patches, patches.resolveSibling(patches.getFileName() + "-0")));
  }
}
