package dev.faultline.histories;

import dev.faultline.histories.syntax.ParsedValueHelpers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Turns the entries of a Jepsen history into the events of its clients. */
final class JepsenEventParser {
  private static final List<String> TYPE_NAMES = List.of("invoke", "ok", "fail", "info");
  private static final List<Event.Type> TYPES = List.of(Event.Type.values());

  private JepsenEventParser() {}

  /** Returns the event, or nothing if it belongs to a nemesis. */
  static Optional<Event> parse(@Nullable Object entry, boolean needsProcess) {
    Map<?, ?> fields =
        ParsedValueHelpers.map(
            entry, "an event: a map with the keys 'process', 'type', 'f' and 'value'");
    Event.Type type = type(ParsedValueHelpers.field(fields, "type"));
    Object process =
        needsProcess || fields.containsKey("process")
            ? ParsedValueHelpers.field(fields, "process")
            : Long.valueOf(0);
    if (process instanceof String name && (name.equals("nemesis") || type == Event.Type.INFO)) {
      return Optional.empty();
    }
    return Optional.of(
        new Event(
            ParsedValueHelpers.integer(process, "the process"), type, function(fields), fields));
  }

  private static Event.Type type(@Nullable Object name) {
    int index = name == null ? -1 : TYPE_NAMES.indexOf(name);
    if (index < 0) {
      throw ParsedValueHelpers.unknown("type", name, TYPE_NAMES);
    }
    return TYPES.get(index);
  }

  /** Elle's histories may leave out the function of a transaction. */
  private static String function(Map<?, ?> fields) {
    if (fields.get("f") == null
        && fields.get("value") instanceof List<?> steps
        && steps.stream().allMatch(step -> step instanceof List<?>)) {
      return "txn";
    }
    return ParsedValueHelpers.string(ParsedValueHelpers.field(fields, "f"), "f");
  }
}
