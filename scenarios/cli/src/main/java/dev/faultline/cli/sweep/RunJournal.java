package dev.faultline.cli.sweep;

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
import java.util.function.BiConsumer;
import tools.jackson.databind.json.JsonMapper;

/**
 * The runs that are done, a line each, added as they end: key, checksum, JSON. Lines are never
 * changed, so that nothing is lost whenever the program ends; one that is torn counts as not there.
 */
final class RunJournal {
  private final Path file;

  RunJournal(Path file) {
    this.file = file;
  }

  /** What is there of these keys. */
  <T> Map<String, T> read(Set<String> keys, Class<T> type) throws IOException {
    Map<String, T> found = new HashMap<>();
    forEach(keys, (key, json) -> found.put(key, JsonMapper.shared().readValue(json, type)));
    return found;
  }

  /** Which of these keys are there. */
  Set<String> present(Set<String> keys) throws IOException {
    Set<String> found = new HashSet<>();
    forEach(keys, (key, json) -> found.add(key));
    return found;
  }

  private void forEach(Set<String> keys, BiConsumer<String, String> entry) throws IOException {
    if (Files.notExists(file)) {
      return;
    }
    // Unlike the reader of Files, this one does not fail at half a character.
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

  /** The line break comes first: it ends a line that was torn. */
  void add(String key, Object value) throws IOException {
    String json = JsonMapper.shared().writeValueAsString(value);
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
