package dev.faultline.output.record;

import dev.faultline.output.record.AtomicDirectoryWriter.Disposal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The hidden folder {@code .NAME-NUMBER}, in which files are written before they are moved into
 * place. Its writer holds a lock on {@code .NAME-NUMBER.lock}, which the operating system releases
 * when the process is killed. The next writer removes a folder whose lock has no holder. A folder
 * without a lock file stays: nothing distinguishes one of release 1.0.0 from a user's backup.
 */
final class StagingFolder implements AutoCloseable {
  private static final String LOCK = ".lock";

  private static final Pattern LOCK_FILE =
      Pattern.compile("(\\.(.+)-(\\d{18}))" + Pattern.quote(LOCK));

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
    Path parent = FilePaths.parent(folder);
    Files.createDirectories(parent);
    for (Path entry : FilePaths.entries(parent)) {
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
    Matcher name = LOCK_FILE.matcher(String.valueOf(entry.getFileName()));
    if (!name.matches() || name.group(3).startsWith(PROCESS)) {
      return;
    }
    Path staging = entry.resolveSibling(name.group(1));
    try {
      // A writer that has no folder yet may be about to take its lock.
      if ((Files.exists(staging) || Files.exists(former(staging))) && !isHeld(entry)) {
        AtomicDirectoryWriter.delete(staging);
        disposal.dispose(former(staging), entry.resolveSibling(name.group(2)));
        Files.deleteIfExists(entry);
      }
    } catch (IOException | UncheckedIOException | OverlappingFileLockException ignored) {
      // Another command is removing it. It is not in the way.
    }
  }

  private static boolean isHeld(Path lockFile) throws IOException {
    try (FileChannel channel = FileChannel.open(lockFile, StandardOpenOption.WRITE)) {
      return channel.tryLock() == null;
    }
  }

  /** Returns where the replaced folder is set aside. */
  static Path former(Path staging) {
    return staging.resolveSibling(staging.getFileName() + "-old");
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
      // The lock file lets the next command return the user's files from a folder that remains.
      if (!Files.exists(former(path))) {
        Files.deleteIfExists(lockFile(path));
      }
    }
  }
}
