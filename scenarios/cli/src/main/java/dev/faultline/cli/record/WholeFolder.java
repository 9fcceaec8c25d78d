package dev.faultline.cli.record;

import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes folders as a whole: their files are made in a folder beside their place and moved there
 * together, so that nobody ever sees half a result. Commands that write the same folder at once all
 * succeed, and the last one's result stays.
 */
public final class WholeFolder {
  /** An attempt fails only if another command has just succeeded, so few are ever needed. */
  private static final int MOST_ATTEMPTS = 1000;

  private WholeFolder() {}

  /** Makes the files of a folder. */
  public interface Filler {
    /**
     * Makes them.
     *
     * @param fresh an empty folder
     */
    void fill(Path fresh) throws IOException;
  }

  /**
   * Writes a folder, in place of one that is there. A symbolic link goes on pointing to it.
   *
   * @throws IOException when the disk is full or cannot be written, or a file is in the way; what
   *     was there stays
   */
  public static void write(Path place, Filler filler) throws IOException {
    Path folder = target(place);
    if (isInTheWay(folder)) {
      throw new FileAlreadyExistsException(place.toString());
    }
    Path parent = folder.toAbsolutePath().resolveSibling("");
    Files.createDirectories(parent);
    Path fresh = Files.createTempDirectory(parent, "." + folder.getFileName() + "-");
    try {
      filler.fill(fresh);
      openToOthers(fresh, parent);
      replace(fresh, folder);
    } finally {
      delete(fresh);
    }
  }

  private static Path target(Path place) throws IOException {
    try {
      return Files.isSymbolicLink(place) ? place.toRealPath() : place;
    } catch (NoSuchFileException absent) {
      return place;
    }
  }

  /** Looks only once, since another command may move the folder between two looks. */
  private static boolean isInTheWay(Path folder) {
    try {
      return !Files.readAttributes(folder, BasicFileAttributes.class).isDirectory();
    } catch (IOException absent) {
      return false;
    }
  }

  /** A temporary folder is its owner's alone; a result is as open as the folder it is in. */
  private static void openToOthers(Path fresh, Path parent) throws IOException {
    if (fresh.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.setPosixFilePermissions(fresh, Files.getPosixFilePermissions(parent));
    }
  }

  /** Between moving the old folder away and the new one in, another command may move its own in. */
  static void replace(Path fresh, Path folder) throws IOException {
    Path old = fresh.resolveSibling(fresh.getFileName() + "-old");
    for (int attempt = 1; ; attempt++) {
      if (Files.exists(folder)) {
        delete(old);
        moveIfPresent(folder, old);
      }
      try {
        move(fresh, folder);
        break;
      } catch (IOException e) {
        // An atomic move has no exception type for a target that exists, so all are retried.
        if (attempt == MOST_ATTEMPTS) {
          moveIfPresent(old, folder);
          throw e;
        }
      }
    }
    delete(old);
  }

  private static void moveIfPresent(Path from, Path to) throws IOException {
    try {
      move(from, to);
    } catch (NoSuchFileException absent) {
      // There was none, or another command has moved it.
    }
  }

  /** Moves a folder, at once where that is possible. */
  public static void move(Path from, Path to) throws IOException {
    try {
      Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    } catch (AtomicMoveNotSupportedException e) {
      Files.move(from, to);
    }
  }

  /** Removes a folder with all that is in it, if it is there. */
  public static void delete(Path folder) throws IOException {
    if (Files.exists(folder)) {
      try (Stream<Path> files = Files.walk(folder)) {
        List<Path> deepestFirst = files.sorted(Comparator.reverseOrder()).toList();
        for (Path file : deepestFirst) {
          Files.delete(file);
        }
      }
    }
  }
}
