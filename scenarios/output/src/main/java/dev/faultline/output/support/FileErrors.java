package dev.faultline.output.support;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Formats I/O errors for the user. */
public final class FileErrors {
  private FileErrors() {}

  /** Returns the file name, if it is known, and the reason. */
  public static String explain(IOException failure) {
    return failure instanceof FileSystemException file && file.getFile() != null
        ? file.getFile() + ": " + reason(failure)
        : reason(failure);
  }

  /** Wraps an error in one that names the path that cannot be written. */
  public static IOException cannotWrite(Path place, IOException failure) {
    return new IOException("cannot write " + place + ": " + reason(failure), failure);
  }

  /** Returns the reason without the file name. */
  public static String reason(IOException failure) {
    if (failure instanceof NoSuchFileException) {
      return "there is no such file";
    }
    if (failure instanceof AccessDeniedException) {
      return "no permission";
    }
    if (failure instanceof FileAlreadyExistsException) {
      return "a file with that name already exists";
    }
    @Nullable String reason =
        failure instanceof FileSystemException file ? file.getReason() : failure.getMessage();
    return reason == null ? failure.getClass().getSimpleName() : reason;
  }
}
