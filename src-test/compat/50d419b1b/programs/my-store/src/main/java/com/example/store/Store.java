package com.example.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileOutputStream;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32;

/** A map with a write-ahead log, whose lines are "KEY VALUE CHECKSUM". It is not thread-safe. */
final class Store {
  /** The planted bug. */
  private static final boolean SKIP_FSYNC = Boolean.getBoolean("skipFsync");

  private final Map<String, String> values = new HashMap<>();
  private final FileOutputStream log;

  Store(Path folder) throws IOException {
    Path file = Files.createDirectories(folder).resolve("wal");
    if (Files.exists(file)) {
      recover(file);
    }
    // The old log may have a torn end, or records that are only in the page cache.
    Path fresh = folder.resolve("wal.new");
    log = new FileOutputStream(fresh.toFile());
    for (Map.Entry<String, String> entry : values.entrySet()) {
      append(entry.getKey(), entry.getValue());
    }
    log.getFD().sync();
    Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
    try (FileChannel directory = FileChannel.open(folder)) {
      directory.force(true);
    }
  }

  /** Returns the value of a key, or null. */
  String get(String key) {
    return values.get(key);
  }

  void put(String key, String value) throws IOException {
    append(key, value);
    if (!SKIP_FSYNC) {
      log.getFD().sync();
    }
    values.put(key, value);
  }

  private void append(String key, String value) throws IOException {
    String record = URLEncoder.encode(key, UTF_8) + " " + URLEncoder.encode(value, UTF_8);
    log.write((record + " " + checksum(record) + "\n").getBytes(ISO_8859_1));
  }

  private void recover(Path file) throws IOException {
    int records = 0;
    for (String line : Files.readAllLines(file, ISO_8859_1)) {
      String[] fields = line.split(" ");
      if (fields.length != 3 || !fields[2].equals(checksum(fields[0] + " " + fields[1]))) {
        System.out.println("WARN the log ends with a damaged record");
        break;
      }
      values.put(URLDecoder.decode(fields[0], UTF_8), URLDecoder.decode(fields[1], UTF_8));
      records++;
    }
    System.out.println("recovered " + records + " records");
  }

  private static String checksum(String record) {
    CRC32 crc = new CRC32();
    crc.update(record.getBytes(ISO_8859_1));
    return Long.toHexString(crc.getValue());
  }
}
