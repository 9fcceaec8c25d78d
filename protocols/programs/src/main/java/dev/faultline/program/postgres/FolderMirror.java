package dev.faultline.program.postgres;

import dev.faultline.program.server.RealFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Makes a folder equal to another. A run changes few of a cluster's thousand files. */
final class FolderMirror {
  /** What to do with each new file or folder. */
  interface Action {
    void apply(Path file) throws IOException;
  }

  private FolderMirror() {}

  /** Copies keep their modification time, so any other time means that a file has changed. */
  static void update(Path source, Path target, Action onCopy) throws IOException {
    Set<String> unmatched = new HashSet<>(names(target));
    for (String name : names(source)) {
      Path from = source.resolve(name);
      Path to = target.resolve(name);
      BasicFileAttributes original = attributes(from);
      boolean exists = unmatched.remove(name);
      if (exists && !isSame(original, attributes(to))) {
        RealFiles.deleteTree(to);
        exists = false;
      }
      if (!exists) {
        Files.copy(from, to);
        Files.setLastModifiedTime(to, original.lastModifiedTime());
        onCopy.apply(to);
      }
      if (original.isDirectory()) {
        update(from, to, onCopy);
      }
    }
    for (String name : unmatched) {
      RealFiles.deleteTree(target.resolve(name));
    }
  }

  private static boolean isSame(BasicFileAttributes original, BasicFileAttributes copy) {
    return original.isDirectory()
        ? copy.isDirectory()
        : copy.isRegularFile() && copy.lastModifiedTime().equals(original.lastModifiedTime());
  }

  private static BasicFileAttributes attributes(Path file) throws IOException {
    return Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
  }

  private static List<String> names(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> String.valueOf(file.getFileName())).toList();
    }
  }
}
