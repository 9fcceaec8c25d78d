package dev.faultline.output.record;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.zip.InflaterInputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads a page as a browser and the program in it do. */
public record WrittenPage(JsonNode data) {
  private static final String BEGIN = "<script type=\"application/json\" id=\"data\">";

  /** Reads a file. */
  public static WrittenPage read(Path file) throws IOException {
    String html = Files.readString(file);
    int begin = html.indexOf(BEGIN) + BEGIN.length();
    // A browser ends the element at the first such characters, wherever they stand.
    String json = html.substring(begin, html.indexOf("</script", begin));
    return new WrittenPage(JsonMapper.shared().readTree(json));
  }

  /** What a reader can switch between. */
  public List<String> labels() {
    List<String> labels = new ArrayList<>();
    data.get("runs").forEach(run -> labels.add(run.get("label").asString()));
    return labels;
  }

  /** The first run. */
  public JsonNode run() {
    return data.get("runs").get(0);
  }

  public JsonNode details() {
    return JsonMapper.shared().readTree(inflated(run().get("details").asString()));
  }

  /** A name that tables point at. */
  String name(long place) {
    return run().get("names").get((int) place).asString();
  }

  String node(long place) {
    return run().get("nodes").get((int) place).get("name").asString();
  }

  /**
   * The rows of a table.
   *
   * @param growing the columns that hold differences to the row before
   */
  List<long[]> rows(String table, int columns, Set<Integer> growing) {
    JsonNode packed = run().get(table);
    List<long[]> rows = new ArrayList<>();
    for (int row = 0; row < packed.get("rows").asInt(); row++) {
      rows.add(new long[columns]);
    }
    try (InputStream bytes = new ByteArrayInputStream(inflated(packed.get("data").asString()))) {
      for (int column = 0; column < columns; column++) {
        long before = 0;
        for (long[] row : rows) {
          before = number(bytes) + (growing.contains(column) ? before : 0);
          row[column] = before;
        }
      }
      if (bytes.read() >= 0) {
        throw new IllegalStateException(table + " has more than " + columns + " columns");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return rows;
  }

  /** Seven bits in a byte, the lowest first; the eighth says that more follow. */
  private static long number(InputStream bytes) throws IOException {
    long value = 0;
    int shift = 0;
    int next = bytes.read();
    while (next >= 128) {
      value |= (long) (next - 128) << shift;
      shift += 7;
      next = bytes.read();
    }
    if (next < 0) {
      throw new IllegalStateException("the table ends too soon");
    }
    return value | (long) next << shift;
  }

  private static byte[] inflated(String text) {
    try (InputStream in =
        new InflaterInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(text)))) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
