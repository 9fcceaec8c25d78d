package dev.faultline.cli.record;

import dev.faultline.reports.page.JsonValues;
import java.io.Writer;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;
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
public final class JsonText {
  private JsonText() {}

  /** Returns a generator of compact documents, one per line. */
  static JsonGenerator lines(Writer writer) {
    return factory().createGenerator(new Lines(), writer);
  }

  /** Returns a pretty-printing generator. */
  public static JsonGenerator pretty(Writer writer) {
    return factory().createGenerator(new Spread(), writer);
  }

  /** Terminates the last line of a JSON Lines file. */
  static void end(JsonGenerator lines) {
    lines.writeRaw('\n');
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

  private static final class Spread extends ObjectWriteContext.Base {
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

  /** Truncates a number to two decimal places. */
  static BigDecimal rounded(double number) {
    return BigDecimal.valueOf(number).setScale(2, RoundingMode.DOWN).stripTrailingZeros();
  }

  /** Truncates a number to six decimal places. */
  static BigDecimal fine(double number) {
    return BigDecimal.valueOf(number).setScale(6, RoundingMode.DOWN).stripTrailingZeros();
  }

  /** Writes nanoseconds as milliseconds; null where there was nothing to measure. */
  static void millis(JsonGenerator json, String name, Optional<Long> nanos) {
    nanos.ifPresentOrElse(
        time -> json.writeNumberProperty(name, JsonValues.millis(time)),
        () -> json.writeNullProperty(name));
  }
}
