package dev.faultline.cli.record;

import java.io.IOException;
import java.nio.file.Path;

/**
 * @deprecated Use {@link AtomicDirectoryWriter}.
 */
@Deprecated
public final class WholeFolder {
  private WholeFolder() {}

  public interface Filler extends AtomicDirectoryWriter.Contents {}

  public static void write(Path place, Filler filler) throws IOException {
    AtomicDirectoryWriter.write(place, filler, (former, folder) -> delete(former));
  }

  public static void move(Path from, Path to) throws IOException {
    AtomicDirectoryWriter.move(from, to);
  }

  public static void delete(Path folder) throws IOException {
    AtomicDirectoryWriter.delete(folder);
  }
}
