package dev.faultline.reports.page;

import dev.faultline.values.AsText;
import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Writes numbers, strings, lists and records as JSON. It replaces Jackson's data binding, whose
 * start-up time of a third of a second is long for a single run.
 */
public final class JsonValues {

  private JsonValues() {}

  static String text(Record record) {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = new JsonFactory().createGenerator(ObjectWriteContext.empty(), text)) {
      value(json, record);
    }
    return escapeLoneSurrogates(text.toString());
  }

  /** UTF-8 has no bytes for half of a surrogate pair, but JSON has an escape. */
  private static String escapeLoneSurrogates(String json) {
    StringBuilder escaped = new StringBuilder();
    int copied = 0;
    for (int i = 0; i < json.length(); i++) {
      if (Character.isSurrogate(json.charAt(i))) {
        if (Character.isSupplementaryCodePoint(json.codePointAt(i))) {
          i++;
        } else {
          escaped.append(json, copied, i).append("\\u").append(Integer.toHexString(json.charAt(i)));
          copied = i + 1;
        }
      }
    }
    return copied == 0 ? json : escaped.append(json, copied, json.length()).toString();
  }

  /** Converts nanoseconds to milliseconds without rounding. */
  public static BigDecimal millis(long nanos) {
    BigDecimal millis = BigDecimal.valueOf(nanos, 6).stripTrailingZeros();
    return millis.scale() < 0 ? millis.setScale(0) : millis;
  }

  /** Writes a value from a fact, an operation or a result. */
  public static void value(JsonGenerator json, @Nullable Object value) {
    switch (value) {
      case null -> json.writeNull();
      case String text -> json.writeString(text);
      case Long number -> json.writeNumber(number);
      case Boolean truth -> json.writeBoolean(truth);
      case Double number -> json.writeNumber(number);
      case Float number -> json.writeNumber(number);
      case BigDecimal number -> json.writeNumber(number);
      case Number number -> json.writeNumber(number.longValue());
      case NodeId node -> json.writeString(node.name());
      case Duration duration -> json.writeNumber(millis(duration.toNanos()));
      case Optional<?> optional -> value(json, optional.orElse(null));
      case Collection<?> items -> {
        json.writeStartArray();
        items.forEach(item -> value(json, item));
        json.writeEndArray();
      }
      case Map<?, ?> map -> {
        json.writeStartObject();
        map.forEach((key, item) -> {
          json.writeName(String.valueOf(key));
          value(json, item);
        });
        json.writeEndObject();
      }
      case Record text when text.getClass().isAnnotationPresent(AsText.class) ->
          json.writeString(text.toString());
      case Record record -> {
        json.writeStartObject();
        members(json, record);
        json.writeEndObject();
      }
      default -> json.writeString(value.toString());
    }
  }

  /** Writes the components of a record as members of the current JSON object. */
  public static void members(JsonGenerator json, Record record) {
    RecordShape shape = RecordShape.of(record.getClass());
    for (int i = 0; i < shape.size(); i++) {
      json.writeName(shape.name(i));
      value(json, shape.read(record, i));
    }
  }
}
