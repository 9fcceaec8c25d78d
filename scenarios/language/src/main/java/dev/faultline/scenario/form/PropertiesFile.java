package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Place;
import dev.faultline.scenario.tree.TextFileDecoder;
import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.scenario.tree.Tree.Kind;
import dev.faultline.scenario.tree.Tree.Scalar;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/** Reads a Java properties file into entries that know their lines. Errors quote no content. */
final class PropertiesFile {
  private static final int MAX_BYTES = 1 << 20;
  private static final int MAX_KEYS = 5_000;

  private PropertiesFile() {}

  /** Reads the file that a value names. As in Java, the last of repeated keys counts. */
  static List<Entry> read(Value file, Path folder) {
    if (!(file.tree() instanceof Scalar scalar) || scalar.kind() != Kind.TEXT) {
      throw file.expected("the name of a properties file");
    }
    String name = scalar.text();
    try {
      Path path = folder.resolve(name);
      if (!Files.isRegularFile(path)) {
        throw file.error("there is no file '" + name + "' relative to the scenario file");
      }
      if (Files.size(path) > MAX_BYTES) {
        throw file.error("'" + name + "' is larger than 1 MiB");
      }
      String text = decode(Files.readAllBytes(path));
      if (text.indexOf(0) >= 0) {
        throw file.error("expected a properties file, got binary data in '" + name + "'");
      }
      return parse(path.toString(), text.lines().toList());
    } catch (InvalidPathException e) {
      throw file.error("'" + name + "' is not the name of a file");
    } catch (AccessDeniedException e) {
      throw file.error("'" + name + "' cannot be read: access denied");
    } catch (IOException e) {
      throw file.error("'" + name + "' cannot be read: " + e.getMessage());
    }
  }

  private static String decode(byte[] bytes) {
    try {
      return TextFileDecoder.decode(bytes);
    } catch (CharacterCodingException notUnicode) {
      return new String(bytes, StandardCharsets.ISO_8859_1);
    }
  }

  private static List<Entry> parse(String origin, List<String> lines) throws IOException {
    Map<String, Entry> entries = new LinkedHashMap<>();
    int next = 0;
    while (next < lines.size()) {
      int first = next++;
      String start = lines.get(first).stripLeading();
      if (start.isEmpty() || start.startsWith("#") || start.startsWith("!")) {
        continue;
      }
      while (next < lines.size() && continues(lines.get(next - 1))) {
        next++;
      }
      Place place = new Place(origin, first + 1, lines.get(first).length() - start.length() + 1);
      entry(String.join("\n", lines.subList(first, next)), place)
          .ifPresent(entry -> entries.put(entry.key(), entry));
      if (entries.size() > MAX_KEYS) {
        throw new InputException(place, "expected at most " + MAX_KEYS + " keys, got more");
      }
    }
    return List.copyOf(entries.values());
  }

  private static boolean continues(String line) {
    int end = line.length();
    while (end > 0 && line.charAt(end - 1) == '\\') {
      end--;
    }
    return (line.length() - end) % 2 == 1;
  }

  /** Leaves separators and escapes to the JDK, which reports no positions for a whole file. */
  private static Optional<Entry> entry(String logicalLine, Place place) throws IOException {
    Properties parsed = new Properties();
    try {
      parsed.load(new StringReader(logicalLine));
    } catch (IllegalArgumentException malformed) {
      throw new InputException(
          place, "expected four hexadecimal digits after \\u; write a backslash as \\\\");
    }
    return parsed.stringPropertyNames().stream()
        .findFirst()
        .map(key ->
            new Entry(
                key, new Scalar(parsed.getProperty(key, "").strip(), Kind.TEXT, place), place));
  }
}
