package dev.faultline.output.record;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import org.apache.commons.io.file.PathUtils;
import tools.jackson.core.exc.JacksonIOException;

/**
 * Replaces folders atomically: the files are written to a temporary sibling, which is then moved
 * into place. Concurrent writers all succeed, and the last one wins. Commands use it through {@link
 * OutputFiles}, which protects the user's files.
 */
public final class AtomicDirectoryWriter {
  /** An attempt to move the folder into place fails only if another command's just succeeded. */
  private static final int MAX_ATTEMPTS = 1000;

  private AtomicDirectoryWriter() {}

  public interface Contents {
    /** Writes the files into a new, empty folder. */
    void fill(Path fresh) throws IOException;
  }

  /** Gets rid of a folder that has been replaced and set aside, if it exists. */
  interface Disposal {
    void dispose(Path former, Path folder) throws IOException;
  }

  /**
   * Writes a folder, replacing any existing one. A symbolic link to it is preserved.
   *
   * @throws IOException when the disk is full or cannot be written, or a file is in the way; the
   *     old folder is kept
   */
  static void write(Path place, Contents contents, Disposal disposal) throws IOException {
    Path folder = target(place);
    if (isInTheWay(folder)) {
      throw new FileAlreadyExistsException(place.toString());
    }
    try (StagingFolder staging = StagingFolder.beside(folder, disposal)) {
      contents.fill(staging.path());
      replace(staging.path(), folder, disposal);
    } catch (JacksonIOException e) {
      throw e.getCause();
    }
  }

  private static Path target(Path place) throws IOException {
    try {
      return Files.isSymbolicLink(place) ? place.toRealPath() : place;
    } catch (NoSuchFileException dangling) {
      return place.resolveSibling(Files.readSymbolicLink(place));
    }
  }

  /**
   * Returns whether something other than a directory exists at the path. It reads the attributes
   * only once, since another command may move the folder at any time.
   */
  private static boolean isInTheWay(Path folder) {
    try {
      return !Files.readAttributes(folder, BasicFileAttributes.class).isDirectory();
    } catch (IOException absent) {
      return false;
    }
  }

  /** Swaps in the new folder, and retries if another command moves its own in first. */
  static void replace(Path fresh, Path folder, Disposal disposal) throws IOException {
    Path old = StagingFolder.former(fresh);
    for (int attempt = 1; ; attempt++) {
      if (Files.exists(folder)) {
        disposal.dispose(old, folder);
        moveIfPresent(folder, old);
      }
      try {
        Files.move(fresh, folder, StandardCopyOption.ATOMIC_MOVE);
        break;
      } catch (IOException e) {
        // An atomic move has no exception type for a target that exists, so all are retried.
        if (attempt == MAX_ATTEMPTS) {
          moveIfPresent(old, folder);
          throw e;
        }
      }
    }
    disposal.dispose(old, folder);
  }

  private static void moveIfPresent(Path from, Path to) throws IOException {
    try {
      Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    } catch (NoSuchFileException absent) {
      // There was none, or another command has moved it.
    }
  }

  /** Deletes a folder recursively, if it exists. */
  public static void delete(Path folder) throws IOException {
    if (Files.exists(folder)) {
      PathUtils.deleteDirectory(folder);
    }
  }
}
