package dev.faultline.cli.record;

import dev.faultline.cli.record.AtomicDirectoryWriter.Disposal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The hidden folder {@code .NAME-NUMBER}, in which files are written before they are moved into
 * place. Its writer holds a lock on {@code .NAME-NUMBER.lock}, which the operating system releases
 * when the process is killed. The next writer removes what has no holder.
 */
final class StagingFolder implements AutoCloseable {
  /** The suffix under which the replaced folder is set aside. */
  static final String FORMER = "-old";

  private static final String LOCK = ".lock";

  private static final Pattern LEFTOVER = Pattern.compile("(\\.(.+)-(\\d{5,}))(" + FORMER + ")?");

  /** Begins the numbers of this JVM, which would release its own lock by testing it. */
  private static final String PROCESS = nineDigits();

  private final Path path;
  private final FileChannel lock;

  private StagingFolder(Path path, FileChannel lock) {
    this.path = path;
    this.lock = lock;
  }

  /** Creates one beside the folder that it is for, and removes those of killed commands. */
  static StagingFolder beside(Path folder, Disposal disposal) throws IOException {
    Path parent = OutputFiles.parent(folder);
    Files.createDirectories(parent);
    for (Path entry : OutputFiles.entries(parent)) {
      removeIfAbandoned(entry, disposal);
    }
    Path path = parent.resolve("." + folder.getFileName() + "-" + PROCESS + nineDigits());
    StagingFolder staging =
        new StagingFolder(
            path,
            FileChannel.open(
                lockFile(path), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
    try {
      staging.lockIfSupported();
      Files.createDirectory(path);
      return staging;
    } catch (IOException e) {
      staging.close();
      throw e;
    }
  }

  Path path() {
    return path;
  }

  private void lockIfSupported() {
    try {
      var unused = lock.tryLock();
    } catch (IOException unsupported) {
      // Other commands cannot test the lock either, and leave the folder alone.
    }
  }

  private static void removeIfAbandoned(Path entry, Disposal disposal) {
    Matcher name = LEFTOVER.matcher(String.valueOf(entry.getFileName()));
    if (!name.matches()
        || name.group(3).startsWith(PROCESS)
        || !Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    Path staging = entry.resolveSibling(name.group(1));
    try {
      if (isHeld(lockFile(staging))) {
        return;
      }
      if (!entry.equals(staging)) {
        disposal.dispose(entry, entry.resolveSibling(name.group(2)));
      } else if (Files.exists(lockFile(staging))) {
        AtomicDirectoryWriter.delete(staging);
      } else {
        deleteResults(staging);
      }
      Files.deleteIfExists(lockFile(staging));
    } catch (IOException | UncheckedIOException | OverlappingFileLockException ignored) {
      // Another command is removing it, or it has other files. It is not in the way.
    }
  }

  /** Releases up to 1.0.0 made no lock file, so only the names show whose folder this is. */
  private static void deleteResults(Path folder) throws IOException {
    for (Path entry : OutputFiles.entries(folder)) {
      if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
        deleteResults(entry);
      } else if (EarlierReleaseFiles.hasKnownName(entry)
          || folder.endsWith(NodeLogFileWriter.FOLDER)) {
        Files.delete(entry);
      }
    }
    Files.deleteIfExists(folder.resolve(FolderChecksums.FILE));
    Files.delete(folder);
  }

  private static boolean isHeld(Path lockFile) throws IOException {
    try (FileChannel channel = FileChannel.open(lockFile, StandardOpenOption.WRITE)) {
      return channel.tryLock() == null;
    } catch (NoSuchFileException none) {
      return false;
    }
  }

  private static Path lockFile(Path staging) {
    return staging.resolveSibling(staging.getFileName() + LOCK);
  }

  private static String nineDigits() {
    return Integer.toString(ThreadLocalRandom.current().nextInt(100_000_000, 1_000_000_000));
  }

  @Override
  public void close() throws IOException {
    try (lock) {
      AtomicDirectoryWriter.delete(path);
    } finally {
      Files.deleteIfExists(lockFile(path));
    }
  }
}
