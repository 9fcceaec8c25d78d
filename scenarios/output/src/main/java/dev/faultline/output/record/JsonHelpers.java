package dev.faultline.output.record;

import dev.faultline.reports.page.JsonValues;
import java.io.StringWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.SerializableString;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.io.SerializedString;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;

/** JSON helpers. Output is ASCII, to be locale-independent, and numbers have no exponent. */
public final class JsonHelpers {
  JsonHelpers() {}

  /** Returns a generator of compact documents, one per line. */
  public static JsonGenerator lines(Writer writer) {
    return factory().createGenerator(new Lines(), writer);
  }

  public static JsonGenerator pretty(Writer writer) {
    return factory().createGenerator(new Pretty(), writer);
  }

  /** Terminates the last line of a JSON Lines file. */
  public static void end(JsonGenerator lines) {
    lines.writeRaw('\n');
  }

  /** Returns a pretty-printed object with the given members, followed by a newline. */
  public static String document(Consumer<JsonGenerator> members) {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = pretty(text)) {
      json.writeStartObject();
      members.accept(json);
      json.writeEndObject();
    }
    return text.append('\n').toString();
  }

  /** Writes an array with an object for each item; {@code members} fills that object. */
  public static <T> void objects(
      JsonGenerator json, String name, List<T> items, Consumer<T> members) {
    json.writeArrayPropertyStart(name);
    for (T item : items) {
      json.writeStartObject();
      members.accept(item);
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  /** Writes an array of strings. */
  public static void strings(JsonGenerator json, String name, List<String> strings) {
    json.writeArrayPropertyStart(name);
    strings.forEach(json::writeString);
    json.writeEndArray();
  }

  private static JsonFactory factory() {
    return JsonFactory.builder()
        .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
        .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
        .build();
  }

  private static final class Lines extends ObjectWriteContext.Base {
    @Override
    public SerializableString getRootValueSeparator(SerializableString usual) {
      return new SerializedString("\n");
    }
  }

  private static final class Pretty extends ObjectWriteContext.Base {
    @Override
    public PrettyPrinter getPrettyPrinter() {
      DefaultIndenter lines = new DefaultIndenter("  ", "\n");
      return new DefaultPrettyPrinter(
              Separators.createDefaultInstance()
                  .withObjectNameValueSpacing(Separators.Spacing.AFTER))
          .withObjectIndenter(lines);
    }

    @Override
    public boolean hasPrettyPrinter() {
      return true;
    }
  }

  /** Rounds a number towards zero, and drops trailing zeros. */
  public static BigDecimal truncated(double number, int decimals) {
    return BigDecimal.valueOf(number).setScale(decimals, RoundingMode.DOWN).stripTrailingZeros();
  }

  /** Writes nanoseconds as milliseconds; null where there was nothing to measure. */
  public static void millis(JsonGenerator json, String name, Optional<Long> nanos) {
    nanos.ifPresentOrElse(
        time -> json.writeNumberProperty(name, JsonValues.millis(time)),
        () -> json.writeNullProperty(name));
  }
}
