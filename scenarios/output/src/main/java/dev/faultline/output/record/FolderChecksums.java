package dev.faultline.output.record;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/**
 * The list of what Faultline wrote into one folder. Each line of its file has a checksum and a
 * name; a subfolder has its own list.
 */
public final class FolderChecksums {
  public static final String FILE = ".faultline-checksums";

  private static final String SUBFOLDER = "folder";

  private final Path folder;
  private final SortedMap<String, String> byName = new TreeMap<>();

  private FolderChecksums(Path folder) {
    this.folder = folder;
  }

  /** Reads the list of a folder, which need not exist. */
  public static FolderChecksums of(Path folder) throws IOException {
    FolderChecksums checksums = new FolderChecksums(folder);
    if (!Files.isDirectory(folder)) {
      return checksums;
    }
    try {
      new String(Files.readAllBytes(folder.resolve(FILE)), StandardCharsets.UTF_8)
          .lines()
          .map(line -> line.split(" ", 2))
          .filter(words -> words.length == 2)
          .forEach(words -> checksums.byName.put(words[1], words[0]));
    } catch (NoSuchFileException none) {
      // Without a list, every file is the user's.
    }
    return checksums;
  }

  /** Writes the lists of a new folder and its subfolders. */
  static void writeForAll(Path folder) throws IOException {
    FolderChecksums checksums = new FolderChecksums(folder);
    for (Path entry : FilePaths.entries(folder)) {
      checksums.add(entry);
      if (Files.isDirectory(entry)) {
        writeForAll(entry);
      }
    }
    checksums.save();
  }

  public boolean lists(Path entry) {
    return byName.containsKey(name(entry));
  }

  /** Returns whether this is a listed file, not a link, and has its listed checksum. */
  boolean isUnedited(Path file) throws IOException {
    return lists(file)
        && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
        && checksum(file).equals(byName.get(name(file)));
  }

  void add(Path entry) throws IOException {
    if (Files.isDirectory(entry)) {
      byName.put(name(entry), SUBFOLDER);
    } else if (Files.isRegularFile(entry)) {
      byName.put(name(entry), checksum(entry));
    }
  }

  void remove(Path entry) {
    byName.remove(name(entry));
  }

  void save() throws IOException {
    Path file = folder.resolve(FILE);
    if (Files.isSymbolicLink(file) || (byName.isEmpty() && Files.exists(file))) {
      Files.deleteIfExists(file);
    }
    if (!byName.isEmpty()) {
      StringBuilder text = new StringBuilder();
      byName.forEach(
          (name, checksum) -> text.append(checksum).append(' ').append(name).append('\n'));
      AtomicFileWriter.write(file, text.toString());
    }
  }

  private static String name(Path entry) {
    return String.valueOf(entry.getFileName());
  }

  private static String checksum(Path file) throws IOException {
    try (InputStream bytes = Files.newInputStream(file)) {
      return checksum(bytes);
    }
  }

  /** CRC-32 detects edits, and unlike a cryptographic hash is fast without the C2 compiler. */
  static String checksum(InputStream bytes) throws IOException {
    CRC32 crc = new CRC32();
    new CheckedInputStream(bytes, crc).transferTo(OutputStream.nullOutputStream());
    return HexFormat.of().toHexDigits((int) crc.getValue());
  }
}
