package dev.faultline.cli.support;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Tells in words why a file cannot be read or written. */
public final class FileErrors {
  private FileErrors() {}

  /** The file, if it is known, and the reason. */
  public static String explain(IOException trouble) {
    return trouble instanceof FileSystemException file && file.getFile() != null
        ? file.getFile() + ": " + reason(trouble)
        : reason(trouble);
  }

  /** What cannot be written, and the reason. */
  public static IOException cannotWrite(Path place, IOException trouble) {
    return new IOException("cannot write " + place + ": " + reason(trouble), trouble);
  }

  /** The reason alone. */
  public static String reason(IOException trouble) {
    if (trouble instanceof NoSuchFileException) {
      return "there is no such file";
    }
    if (trouble instanceof AccessDeniedException) {
      return "no permission";
    }
    if (trouble instanceof FileAlreadyExistsException) {
      return "a file is in the way";
    }
    @Nullable String reason =
        trouble instanceof FileSystemException file ? file.getReason() : trouble.getMessage();
    return reason == null ? trouble.getClass().getSimpleName() : reason;
  }
}
