package dev.faultline.reports.story;

import dev.faultline.network.Envelope;
import dev.faultline.network.NamedMessage;
import dev.faultline.trace.ByteStreamSegment;
import dev.faultline.trace.DecodedSegment;
import dev.faultline.trace.Fact;
import dev.faultline.trace.TraceEntry.Lost;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Formats messages, facts and state for sentences: {@code Prepare(view 0, op 1, Put(k1, a))}. It
 * omits random identifiers, and writes the first request of client c1 as {@code c1#1}.
 */
public final class ContentFormatter {
  /** Nested records are abbreviated until the text is at most this long. */
  private static final int MAX_LENGTH = 140;

  private static final int MAX_DEPTH = 4;
  private static final int MAX_STRING = 30;
  private static final int MAX_SCALARS = 6;
  private static final int MAX_RECORDS = 2;

  /** Counters and clock readings stay below this, and nearly all random numbers are above it. */
  private static final long MIN_RANDOM = 1L << 52;

  private final Predicate<Object> isRelevant;

  /** The sessions of each node, in the order of their first mention; never iterated. */
  private final Map<NodeId, List<Record>> sessions = new HashMap<>();

  /** Creates a formatter that shows a relevant element where it abbreviates a collection. */
  public ContentFormatter(Predicate<Object> isRelevant) {
    this.isRelevant = isRelevant;
  }

  static boolean isRandom(@Nullable Object value) {
    // The extreme values stand for "never" or "none", which a reader needs to see.
    return value instanceof Long number
        && (number > MIN_RANDOM || number < -MIN_RANDOM)
        && number != Long.MAX_VALUE
        && number != Long.MIN_VALUE;
  }

  /** Returns whether a value consists of a client's session and a number. */
  static boolean isRequestId(Object value) {
    return isPair(value)
        && component(value, 0) instanceof Record session
        && isSession(session)
        && component(value, 1) instanceof Long;
  }

  private static boolean isSession(Object value) {
    return isPair(value)
        && component(value, 0) instanceof NodeId
        && component(value, 1) instanceof Long
        && (isRandom(component(value, 1))
            || RecordShape.of(value.getClass()).name(1).equals("life"));
  }

  private static boolean isPair(Object value) {
    return value instanceof Record && RecordShape.of(value.getClass()).size() == 2;
  }

  private static @Nullable Object component(Object record, int index) {
    return RecordShape.of(record.getClass()).read(record, index);
  }

  /** Returns a value's own text, unless that is only the default one of a record. */
  public static String name(Object value) {
    String text = value.toString();
    return value instanceof Record && text.startsWith(value.getClass().getSimpleName() + "[")
        ? new ContentFormatter(any -> false).of(value)
        : text;
  }

  /** Returns whether a record has a short text of its own, such as {@code 1.0} for a version. */
  static boolean hasShortName(Record record) {
    String text = record.toString();
    return text.length() <= MAX_STRING && !text.startsWith(record.getClass().getSimpleName() + "[");
  }

  /** Formats a value of a node's state, by its own text if it has a short one. */
  String value(@Nullable Object value) {
    Object present = value instanceof Optional<?> optional ? optional.orElse(null) : value;
    return present instanceof Record record
            && !isRequestId(record)
            && !isSession(record)
            && hasShortName(record)
        ? record.toString()
        : of(value);
  }

  /** Says why a message was lost, to follow its description. */
  public static String loss(Lost lost) {
    return switch (lost.why()) {
      case "down" -> " (lost: down)";
      case "cut" -> " (lost: cut off)";
      case "corrupt" -> " (lost: damaged)";
      case "refused" -> " (refused)";
      default -> " (lost)";
    };
  }

  /** Formats a message; one that is no record is shown only by its type. */
  public String message(String type, @Nullable Object content) {
    if (content instanceof DecodedSegment decoded) {
      return decoded.describe();
    }
    if (content instanceof ByteStreamSegment segment && !segment.payload().isEmpty()) {
      // Its own text masks secrets, and its components do not.
      return segment.toString();
    }
    return content != null && Envelope.open(content) instanceof Record record ? of(record) : type;
  }

  /** Returns a fact's own words, with the records in them abbreviated. */
  String fact(Fact fact) {
    return abbreviated(fact.describe(), List.of(fact));
  }

  /** Abbreviates the records in a text, which are looked for among the parts of these contents. */
  String abbreviated(String text, List<?> contents) {
    String[] result = {text};
    for (Object content : contents) {
      ContentWalker.walk(
          content,
          (name, part) -> {
            if (part instanceof Record
                && !name.isEmpty()
                && result[0].contains(part.getClass().getSimpleName() + "[")
                && result[0].contains(part.toString())) {
              result[0] = result[0].replace(part.toString(), of(part));
            }
            return true;
          });
    }
    return result[0];
  }

  String of(@Nullable Object value) {
    int depth = MAX_DEPTH;
    String text = of(value, depth);
    while (text.length() > MAX_LENGTH && depth > 1) {
      text = of(value, --depth);
    }
    return text;
  }

  private String of(@Nullable Object value, int depth) {
    return switch (value) {
      case null -> "none";
      case Optional<?> optional -> of(optional.orElse(null), depth);
      case NodeId node -> node.name();
      case Duration duration ->
          duration.isNegative() ? "-" + of(duration.abs()) : Durations.format(duration);
      case String text when text.isEmpty() -> "\"\"";
      case String text ->
          text.codePointCount(0, text.length()) > MAX_STRING
              ? text.substring(0, text.offsetByCodePoints(0, MAX_STRING)) + "…"
              : text;
      case NamedMessage message -> named(message, depth);
      case Record id when isRequestId(id) -> of(component(id, 0), depth) + "#" + component(id, 1);
      case Record session when isSession(session) -> session(session);
      case Record record -> record(record, depth);
      case Collection<?> all -> collection(all, depth);
      case Map<?, ?> map -> collection(map.entrySet(), depth);
      case Map.Entry<?, ?> entry -> of(entry.getKey(), depth) + ": " + of(entry.getValue(), depth);
      case Long most when most == Long.MAX_VALUE -> "Long.MAX_VALUE";
      case Long least when least == Long.MIN_VALUE -> "Long.MIN_VALUE";
      case Number number -> isRandom(number) ? "…" : number.toString();
      case Boolean flag -> flag.toString();
      case Enum<?> constant -> constant.name();
      default -> "…";
    };
  }

  /** Adds a prime for each other session of the node, since their requests have equal numbers. */
  private String session(Record session) {
    NodeId node = client(session);
    List<Record> known = sessions.computeIfAbsent(node, first -> new ArrayList<>());
    if (!known.contains(session)) {
      known.add(session);
    }
    return node + "'".repeat(known.indexOf(session));
  }

  private String named(NamedMessage message, int depth) {
    Map<String, Object> fields = message.fields();
    Stream<String> shown =
        fields.entrySet().stream()
            .limit(MAX_SCALARS)
            .map(field -> field.getKey() + " " + field(field.getValue(), depth - 1));
    return fields.isEmpty() || depth == 0
        ? message.typeName()
        : shown.collect(
            Collectors.joining(
                ", ", message.typeName() + "(", fields.size() > MAX_SCALARS ? ", …)" : ")"));
  }

  /** Unlike the collections of a record, those of a named message nest without records between. */
  private String field(Object value, int depth) {
    if (value instanceof List<?> list && !list.isEmpty() && depth <= 0) {
      return "[…]";
    }
    if (value instanceof Map<?, ?> map) {
      Stream<String> entries =
          map.entrySet().stream()
              .limit(depth > 0 ? MAX_SCALARS : 0)
              .map(entry -> entry.getKey() + ": " + field(entry.getValue(), depth - 1));
      boolean isCut = map.size() > (depth > 0 ? MAX_SCALARS : 0);
      return Stream.concat(entries, isCut ? Stream.of("…") : Stream.empty())
          .collect(Collectors.joining(", ", "{", "}"));
    }
    return value instanceof List<?> list && list.size() <= MAX_SCALARS
        ? list.stream()
            .map(item -> field(item, depth - 1))
            .collect(Collectors.joining(", ", "[", "]"))
        : of(value, depth);
  }

  private String record(Record record, int depth) {
    RecordShape shape = RecordShape.of(record.getClass());
    List<String> parts = new ArrayList<>();
    for (int i = 0; i < shape.size(); i++) {
      Object value = shape.read(record, i);
      Object present = value instanceof Optional<?> optional ? optional.orElse(null) : value;
      boolean isNamed =
          present instanceof NodeId || !(present instanceof String || present instanceof Record);
      if (!isRandom(value) && !isClientOfRequest(value, record)) {
        parts.add((isNamed ? shape.name(i) + " " : "") + (depth > 0 ? of(value, depth - 1) : ""));
      }
    }
    String name = record.getClass().getSimpleName();
    if (depth == 0) {
      return name + relevantPart(record).map(part -> "(" + part + ", …)").orElse("");
    }
    return parts.isEmpty() ? name : name + "(" + String.join(", ", parts) + ")";
  }

  /** Returns whether a component only repeats the client of a request id beside it. */
  private static boolean isClientOfRequest(@Nullable Object value, Record record) {
    return value instanceof NodeId
        && IntStream.range(0, RecordShape.of(record.getClass()).size())
            .mapToObj(i -> component(record, i))
            .anyMatch(
                id -> id != null && isRequestId(id) && value.equals(client(component(id, 0))));
  }

  private static NodeId client(@Nullable Object session) {
    return (NodeId) Objects.requireNonNull(component(Objects.requireNonNull(session), 0));
  }

  /** Returns the first request id or string in a record that is relevant. */
  private Optional<String> relevantPart(Record record) {
    List<Object> found = new ArrayList<>();
    ContentWalker.walk(
        record,
        (name, part) -> {
          if ((part instanceof String || isRequestId(part)) && isRelevant.test(part)) {
            found.add(part);
          }
          return found.isEmpty();
        });
    return found.stream().findFirst().map(this::of);
  }

  private String collection(Collection<?> all, int depth) {
    boolean areScalars =
        all.stream().noneMatch(each -> each instanceof Record && !(each instanceof NodeId));
    if (all.size() <= (areScalars ? MAX_SCALARS : MAX_RECORDS)) {
      Stream<String> texts = all.stream().map(each -> of(each, depth));
      // The order of a set or map may differ between JVMs.
      return (all instanceof List ? texts : texts.sorted())
          .collect(Collectors.joining(", ", "[", "]"));
    }
    Stream<String> relevant = all.stream().filter(isRelevant).map(each -> of(each, depth));
    return all instanceof List<?> list
        ? relevant
            .findFirst()
            .map(one -> "[" + one + " and " + (all.size() - 1) + " others]")
            .orElseGet(
                () -> "[" + of(list.getFirst(), depth) + " and " + (all.size() - 1) + " more]")
        : "[" + all.size() + " elements]";
  }
}
