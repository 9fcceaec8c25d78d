package dev.faultline.histories;

import dev.faultline.histories.model.Keyed;
import dev.faultline.histories.syntax.ParsedValueHelpers;
import dev.faultline.history.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Decodes the {@code [key value]} tuples of {@code jepsen.independent}. */
record JepsenIndependentKeyDecoder(JepsenOperationDecoder values)
    implements JepsenOperationDecoder {
  static boolean hasTuple(Event event) {
    return event.fields().get("value") instanceof List<?> pair
        && pair.size() == 2
        && pair.getFirst() != null
        && !(pair.getFirst() instanceof List<?>);
  }

  /** Returns whether the tuple of an invocation would make no sense as a plain argument. */
  static boolean needsKey(Event invocation) {
    Object value = tuple(invocation).get(1);
    return switch (invocation.function()) {
      case "cas", "txn" -> value instanceof List<?>;
      case "get", "put", "append" -> true;
      case "write", "add", "broadcast", "enqueue" -> false;
      default -> value == null || isTransaction(value);
    };
  }

  private static boolean isTransaction(Object value) {
    return value instanceof List<?> steps
        && !steps.isEmpty()
        && steps.stream().allMatch(step -> step instanceof List<?> parts && parts.size() == 3);
  }

  @Override
  public Record request(Event event) {
    Object key = ParsedValueHelpers.present(tuple(event).getFirst(), "a key");
    return new Keyed(key, values.request(unwrap(key, event)));
  }

  @Override
  public Outcome<?> ok(Record request, Event event) {
    Keyed keyed = (Keyed) request;
    return values.ok(keyed.request(), unwrap(keyed.key(), event));
  }

  @Override
  public boolean hasKeys() {
    return true;
  }

  @Override
  public NilRegisterReads nilReads() {
    return values.nilReads();
  }

  @Override
  public HistorySpecification specification() {
    return values.specification();
  }

  private static Event unwrap(Object key, Event event) {
    List<?> tuple = tuple(event);
    if (!key.equals(tuple.getFirst())) {
      throw ParsedValueHelpers.expected(
          "the same key as in the invocation, " + ParsedValueHelpers.show(key), tuple.getFirst());
    }
    Map<@Nullable Object, @Nullable Object> fields = new LinkedHashMap<>(event.fields());
    fields.put("key", key);
    fields.put("value", tuple.get(1));
    return new Event(event.process(), event.type(), event.function(), fields);
  }

  private static List<?> tuple(Event event) {
    return ParsedValueHelpers.tuple(event.value(), 2, "a [key value] tuple of jepsen.independent");
  }
}
