package dev.faultline.maelstrom.linux;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/** The checksum of the writable memory that a process has touched. */
public final class MemoryChecksum {
  private static final int PAGE_BYTES = SupportMemory.PAGE_BYTES;
  private static final int PAGES_PER_READ = 4096;
  private static final byte[] ZEROS = new byte[PAGE_BYTES];

  /** Looking through a larger mapping, such as a sanitizer's, would take minutes. */
  private static final long MAX_PAGES = (16L << 30) / PAGE_BYTES;

  /** The bits of an entry of {@code pagemap} for a page that is present or swapped. */
  private static final long IN_USE = 3L << 62;

  private MemoryChecksum() {}

  /** Returns nothing if the memory cannot be read. */
  public static OptionalLong of(Tracee tracee) {
    Path process = Path.of("/proc/" + tracee.realId());
    CRC32C checksum = new CRC32C();
    try (FileChannel pagemap = FileChannel.open(process.resolve("pagemap"))) {
      for (String line : Files.readAllLines(process.resolve("maps"), StandardCharsets.ISO_8859_1)) {
        String[] fields = line.split("[- ]", 4);
        if (fields[2].startsWith("rw")) {
          long end = Long.parseLong(fields[1], 16) / PAGE_BYTES;
          long first = Long.parseLong(fields[0], 16) / PAGE_BYTES;
          if (end - first > MAX_PAGES) {
            return OptionalLong.empty();
          }
          for (long page = first; page < end; page += PAGES_PER_READ) {
            ByteBuffer entries =
                TraceeMemory.allocate((int) Math.min(end - page, PAGES_PER_READ) * Long.BYTES);
            pagemap.read(entries, page * Long.BYTES);
            add(checksum, tracee.memory(), page, entries.rewind());
          }
        }
      }
      return OptionalLong.of(checksum.getValue());
    } catch (IOException | ErrnoException e) {
      return OptionalLong.empty();
    }
  }

  private static void add(
      CRC32C checksum, TraceeMemory memory, long firstPage, ByteBuffer entries) {
    for (long page = firstPage; entries.hasRemaining(); page++) {
      if ((entries.getLong() & IN_USE) != 0) {
        byte[] bytes = memory.readBytes(page * PAGE_BYTES, PAGE_BYTES);
        // Whether a page of zeros is present is up to Linux.
        if (!Arrays.equals(bytes, ZEROS)) {
          checksum.update(bytes);
        }
      }
    }
  }
}
