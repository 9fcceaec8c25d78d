package dev.faultline.output.sweep;

import dev.faultline.output.record.OutputFiles;
import dev.faultline.sweep.Digest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;

/**
 * An append-only journal of finished runs. Each line has a key, a checksum and JSON. A crash loses
 * no earlier line, and a torn line is ignored.
 */
final class SweepRunJournal {
  private static final Pattern ENTRY = Pattern.compile("\\p{XDigit}{8}");

  private final Path file;

  private interface EntryConsumer {
    void accept(String key, String json) throws IOException;
  }

  SweepRunJournal(Path file) {
    this.file = file;
  }

  /** Makes sure that entries are not appended to a file that is no journal. */
  void prepare(OutputFiles files) throws IOException {
    files.prepareToAppend(file, line -> ENTRY.matcher(line).lookingAt());
  }

  /** Returns the stored values of these keys. */
  <T> Map<String, T> read(Set<String> keys, Class<T> type) throws IOException {
    Map<String, T> found = new HashMap<>();
    forEach(keys, (key, json) -> found.put(key, JsonMapper.shared().readValue(json, type)));
    return found;
  }

  /** Returns those of the keys that have an entry. */
  Set<String> present(Set<String> keys) throws IOException {
    Set<String> found = new HashSet<>();
    forEach(keys, (key, json) -> found.add(key));
    return found;
  }

  private void forEach(Set<String> keys, EntryConsumer entry) throws IOException {
    if (Files.notExists(file)) {
      return;
    }
    // Unlike the reader of Files, this one tolerates a truncated UTF-8 sequence.
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        String[] parts = line.split(" ", 3);
        if (parts.length == 3
            && keys.contains(parts[0])
            && parts[1].equals(checksum(parts[0], parts[2]))) {
          entry.accept(parts[0], parts[2]);
        }
      }
    }
  }

  /** Appends the other journal's entries for these keys. */
  void addAll(SweepRunJournal other, Set<String> keys) throws IOException {
    other.forEach(keys, this::append);
  }

  /** Appends an entry. The newline comes first, to terminate any torn line. */
  void append(String key, String json) throws IOException {
    byte[] line =
        ("\n" + key + " " + checksum(key, json) + " " + json).getBytes(StandardCharsets.UTF_8);
    synchronized (this) {
      Files.write(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
  }

  private static String checksum(String key, String json) {
    return new Digest().add(key).add(json).finish();
  }
}
