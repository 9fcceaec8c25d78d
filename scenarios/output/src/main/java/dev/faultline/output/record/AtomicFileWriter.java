package dev.faultline.output.record;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Replaces files atomically. Pipes, devices and symbolic links are written in place instead.
 * Commands use it through {@link OutputFiles}, which protects the user's files.
 */
public final class AtomicFileWriter {
  AtomicFileWriter() {}

  /** Writes a file; if that fails, the old file is kept. */
  public static void write(Path file, String text) throws IOException {
    // Unlike Files.writeString, this replaces half of a surrogate pair instead of failing.
    write(file, text.getBytes(StandardCharsets.UTF_8));
  }

  static void write(Path file, byte[] bytes) throws IOException {
    if (Files.isSymbolicLink(file) || isSpecial(file)) {
      Files.write(file, bytes);
      return;
    }
    Path folder = file.toAbsolutePath().resolveSibling("");
    Files.createDirectories(folder);
    // Another command may write the same file. Files.createTempFile would make it private.
    String unique = Long.toHexString(ThreadLocalRandom.current().nextLong());
    Path fresh = folder.resolve("." + unique + ".new");
    try {
      Files.write(fresh, bytes);
      Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(fresh);
    }
  }

  /** Throws if a file cannot be written, so that long work can fail early. Leaves no file. */
  public static void tryOut(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new FileSystemException(file.toString(), null, "it is a folder");
    }
    if (isSpecial(file)) {
      if (!Files.isWritable(file)) {
        throw new AccessDeniedException(file.toString());
      }
      return;
    }
    Path folder = file.toAbsolutePath().resolveSibling("");
    while (Files.notExists(folder)) {
      folder = folder.resolveSibling("");
    }
    Files.delete(Files.createTempFile(folder, ".", ".new"));
  }

  private static boolean isSpecial(Path file) {
    return Files.exists(file) && !Files.isRegularFile(file);
  }
}
