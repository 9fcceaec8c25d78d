package dev.faultline.laws;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.InflaterInputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The data of one run on the report page, decoded as {@code reports/page/src/data.ts} says. */
final class DecodedPage {
  static final String NOT_KEPT = "not kept";

  private static final List<String> CHANGES =
      List.of("down", "up", NOT_KEPT, "text", "increase", "decrease");

  private final JsonNode run;
  private final JsonNode details;
  private final long[][] steps;
  private final long[][] states;

  record Event(long number, long micros, String node, String type, long cause, long message) {}

  DecodedPage(String json) {
    this.run = JsonMapper.shared().readTree(json);
    this.details = JsonMapper.shared().readTree(inflated(run.get("details")));
    this.steps = columns("steps", 7, 2);
    this.states = columns("states", 5, 1);
  }

  JsonNode run() {
    return run;
  }

  List<String> nodes() {
    return IntStream.range(0, run.get("nodes").size()).mapToObj(this::node).toList();
  }

  int keptEvents() {
    return steps[0].length;
  }

  /** Returns an event that the page kept. That of a fault has no node. */
  Event event(int row) {
    long number = steps[0][row];
    boolean isFault = steps[3][row] >= 6;
    return new Event(
        number,
        steps[1][row],
        isFault ? "" : node(steps[2][row]),
        name(steps[4][row]),
        steps[5][row] == 0 ? 0 : number - steps[5][row],
        steps[6][row]);
  }

  boolean hasDetails(long event) {
    return details
        .get("events")
        .valueStream()
        .anyMatch(range -> range.get(0).asLong() <= event && event <= range.get(1).asLong());
  }

  /** Returns the types of the facts that the page lists for an event. */
  List<String> facts(long event) {
    JsonNode facts = details.get("facts");
    return IntStream.range(0, facts.get("event").size())
        .filter(i -> facts.get("event").get(i).asLong() == event)
        .mapToObj(i -> name(facts.get("type").get(i).asLong()))
        .toList();
  }

  /** Returns the fields of a node after an event; empty while it is down. */
  Optional<Map<String, String>> state(String node, long event) {
    Map<String, String> fields = new HashMap<>();
    Map<String, Long> numbers = new HashMap<>();
    boolean isUp = false;
    int index = nodes().indexOf(node);
    for (int row = 0; row < states[0].length && states[0][row] <= event; row++) {
      if (states[1][row] != index) {
        continue;
      }
      String field = name(states[2][row]);
      String change = CHANGES.get((int) states[3][row]);
      long value = states[4][row];
      switch (change) {
        case "down", "up" -> fields.clear();
        case "text" -> fields.put(field, details.get("stateTexts").get((int) value).asString());
        case "increase" -> fields.put(field, numbers.merge(field, value, Long::sum).toString());
        case "decrease" -> fields.put(field, numbers.merge(field, -value, Long::sum).toString());
        default -> fields.put(field, NOT_KEPT);
      }
      isUp = !change.equals("down");
    }
    return isUp ? Optional.of(fields) : Optional.empty();
  }

  private String name(long index) {
    return run.get("names").get((int) index).asString();
  }

  /** Returns the id of a node, which is the note of one that has a display name. */
  private String node(long index) {
    JsonNode node = run.get("nodes").get((int) index);
    String note = node.get("note").asString();
    return note.matches("n\\d+") ? note : node.get("name").asString();
  }

  /** Decodes a table whose first {@code growing} columns hold differences. */
  private long[][] columns(String table, int count, int growing) {
    byte[] bytes = inflated(run.get(table).get("data"));
    long[][] columns = new long[count][run.get(table).get("rows").asInt()];
    int at = 0;
    for (int column = 0; column < count; column++) {
      for (int row = 0; row < columns[column].length; row++) {
        long value = column < growing && row > 0 ? columns[column][row - 1] : 0;
        int shift = 0;
        do {
          value += (long) (bytes[at] & 127) << shift;
          shift += 7;
        } while (bytes[at++] < 0);
        columns[column][row] = value;
      }
    }
    return columns;
  }

  private static byte[] inflated(JsonNode text) {
    byte[] packed = Base64.getDecoder().decode(text.asString());
    try (InflaterInputStream in = new InflaterInputStream(new ByteArrayInputStream(packed))) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
