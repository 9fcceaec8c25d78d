package dev.faultline.standin.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;

/**
 * An append-only file of text records, each with its length and checksum. A write or sync that
 * fails ends the process, as in PostgreSQL, because the kernel may have dropped the pages.
 */
public final class WriteAheadLog {
  private static final int HEADER_BYTES = 2 * Integer.BYTES;

  private final FileOutputStream out;
  private final Object syncLock = new Object();
  private volatile long appendedCount;
  private long syncedCount;

  private WriteAheadLog(FileOutputStream out) {
    this.out = out;
  }

  /** Returns the records before the first incomplete one, or none if there is no such file. */
  public static List<String> read(Path file) throws IOException {
    List<String> records = new ArrayList<>();
    ByteBuffer in = ByteBuffer.wrap(Files.exists(file) ? Files.readAllBytes(file) : new byte[0]);
    while (in.remaining() >= HEADER_BYTES) {
      int length = in.getInt();
      int checksum = in.getInt();
      if (length <= 0 || length > in.remaining()) {
        break;
      }
      byte[] content = new byte[length];
      in.get(content);
      if (checksum(content) != checksum) {
        break;
      }
      records.add(new String(content, UTF_8));
    }
    return records;
  }

  /**
   * Atomically replaces the file by a durable one with these records. Appending to the old file
   * would not be safe: after a failed sync, its pages can be readable but absent from the disk.
   */
  public static WriteAheadLog create(Path file, List<String> records) throws IOException {
    Path folder = Files.createDirectories(file.toAbsolutePath().resolve("..").normalize());
    Path temporary = folder.resolve(file.getFileName() + ".new");
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    records.forEach(record -> content.writeBytes(encode(record)));
    FileOutputStream out = new FileOutputStream(temporary.toFile());
    content.writeTo(out);
    out.getFD().sync();
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    try (FileChannel directory = FileChannel.open(folder)) {
      directory.force(true);
    }
    return new WriteAheadLog(out);
  }

  /** Writes a record, which must not be empty. It is durable after the next {@link #sync}. */
  public synchronized void append(String record) {
    try {
      out.write(encode(record));
      appendedCount = appendedCount + 1;
    } catch (IOException e) {
      panic(e);
    }
  }

  /** Returns when all records that were appended before the call are durable. */
  public void sync() {
    long needed = appendedCount;
    // Only one of two concurrent syncs would be told of an error.
    synchronized (syncLock) {
      if (syncedCount < needed) {
        long covered = appendedCount;
        try {
          out.getFD().sync();
          syncedCount = covered;
        } catch (IOException e) {
          panic(e);
        }
      }
    }
  }

  private static void panic(IOException cause) {
    System.err.println("PANIC: could not write the log: " + cause.getMessage());
    Runtime.getRuntime().halt(1);
  }

  private static byte[] encode(String record) {
    byte[] content = record.getBytes(UTF_8);
    return ByteBuffer.allocate(HEADER_BYTES + content.length)
        .putInt(content.length)
        .putInt(checksum(content))
        .put(content)
        .array();
  }

  private static int checksum(byte[] content) {
    CRC32 crc = new CRC32();
    crc.update(content);
    return (int) crc.getValue();
  }
}
