package dev.faultline.spark.shared;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** Writes and unpacks the zip files that travel with a job. */
public final class ZipArchives {
  /** Adds entries to a zip file. */
  public interface Contents {
    void writeTo(ZipOutputStream zip) throws IOException;
  }

  private ZipArchives() {}

  public static void write(Path file, Contents contents) throws IOException {
    try (ZipOutputStream zip =
        new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
      contents.writeTo(zip);
    }
  }

  /** Unpacks the files whose names have a prefix into a folder, without that prefix. */
  public static void unpack(Path file, String prefix, Path folder) throws IOException {
    Path root = folder.toAbsolutePath().normalize();
    try (ZipFile zip = new ZipFile(file.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        if (entry.getName().startsWith(prefix) && !entry.isDirectory()) {
          Path target = root.resolve(entry.getName().substring(prefix.length())).normalize();
          if (!target.startsWith(root)) {
            throw new IOException(
                file
                    + ": the entry "
                    + entry.getName()
                    + " would be extracted outside the target folder");
          }
          Files.createDirectories(target.getParent());
          try (InputStream bytes = zip.getInputStream(entry)) {
            // An earlier attempt may have ended halfway.
            Files.copy(bytes, target, StandardCopyOption.REPLACE_EXISTING);
          }
        }
      }
    }
  }
}
