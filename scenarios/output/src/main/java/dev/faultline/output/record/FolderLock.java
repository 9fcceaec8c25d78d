package dev.faultline.output.record;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Exclusive use of a folder whose files a command writes one by one. The operating system releases
 * the lock when the process ends, so the lock file never goes stale.
 */
public final class FolderLock implements AutoCloseable {
  private static final String FILE = ".lock";

  private final FileChannel channel;

  private FolderLock(FileChannel channel) {
    this.channel = channel;
  }

  /**
   * Creates the folder if necessary, and locks it.
   *
   * @param writer names the command in the error message, such as {@code sweep}
   * @throws IOException when another command holds the lock; a {@link
   *     java.nio.file.FileSystemException} when the folder cannot be written
   */
  public static FolderLock take(Path folder, String writer) throws IOException {
    Files.createDirectories(folder);
    FileChannel channel =
        FileChannel.open(folder.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      if (!tryLock(channel)) {
        throw new IOException("another " + writer + " is writing to " + folder);
      }
    } catch (IOException e) {
      channel.close();
      throw e;
    }
    return new FolderLock(channel);
  }

  private static boolean tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException heldInThisProcess) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
