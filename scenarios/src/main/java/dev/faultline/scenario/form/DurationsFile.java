package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.TextBytes;
import dev.faultline.values.Durations;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.ObjIntConsumer;
import java.util.regex.Pattern;

/**
 * A file beside a scenario with a duration on each line. The first line may be a heading, which can
 * name the unit of plain numbers below it: {@code time (ms)}.
 *
 * @param folder where it is looked up
 * @param mebibytes how large it may be
 */
record DurationsFile(Path folder, int mebibytes) {
  private static final Pattern HEADING = Pattern.compile("\\p{L}[^0-9,;]*");
  private static final Pattern UNIT = Pattern.compile("(?<!\\p{L})(ns|us|µs|ms|s)[)\\]]?$");

  /** What spreadsheets put around the one cell of a row. */
  private static final Pattern WRAPPING =
      Pattern.compile("^[\\h\"]+|(?<![\\h\",;])[\\h\",;]++$|^[,;]+$");

  /**
   * Reads it.
   *
   * @param file its name
   * @param each gets a duration and the number of its line
   */
  void read(Value file, ObjIntConsumer<Duration> each) {
    List<String> lines = lines(file);
    String unit = "";
    boolean first = true;
    for (int i = 0; i < lines.size(); i++) {
      String cell = WRAPPING.matcher(lines.get(i)).replaceAll("");
      if (cell.isBlank() || cell.startsWith("#")) {
        continue;
      }
      if (first && HEADING.matcher(cell).matches()) {
        unit = UNIT.matcher(cell).results().map(found -> found.group(1)).findFirst().orElse("");
      } else {
        boolean isPlain = Character.isDigit(cell.charAt(cell.length() - 1));
        each.accept(duration(file, i + 1, isPlain ? cell + unit : cell), i + 1);
      }
      first = false;
    }
  }

  private static Duration duration(Value file, int number, String line) {
    try {
      return Durations.parse(line);
    } catch (IllegalArgumentException e) {
      throw file.error("line " + number + ": " + e.getMessage());
    }
  }

  private List<String> lines(Value file) {
    String name = Forms.TEXT.read(file);
    try {
      Path path = folder.resolve(name);
      if (!Files.isRegularFile(path)) {
        throw file.error("there is no file '" + name + "' beside the scenario");
      }
      if (Files.size(path) > (long) mebibytes << 20) {
        throw file.error("'" + name + "' is larger than " + mebibytes + " MiB");
      }
      return TextBytes.decode(Files.readAllBytes(path)).lines().toList();
    } catch (CharacterCodingException | InvalidPathException e) {
      throw file.error("'" + name + "' is not a text file");
    } catch (IOException e) {
      throw file.error("'" + name + "' cannot be read: " + e.getMessage());
    }
  }
}
