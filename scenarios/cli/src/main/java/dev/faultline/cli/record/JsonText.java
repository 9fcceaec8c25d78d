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

/** Writes JSON: in ASCII, so that no locale spoils it, and numbers exactly. */
public final class JsonText {
  private JsonText() {}

  /** A generator of compact documents, one a line. */
  static JsonGenerator lines(Writer writer) {
    return factory().createGenerator(new Lines(), writer);
  }

  /** A generator of a document for people: a line for each member. */
  public static JsonGenerator pretty(Writer writer) {
    return factory().createGenerator(new Spread(), writer);
  }

  /** Ends the last line of a file of lines. */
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

  /** A measured number to the hundredth, never rounded up. */
  static BigDecimal rounded(double number) {
    return BigDecimal.valueOf(number).setScale(2, RoundingMode.DOWN).stripTrailingZeros();
  }

  /** The same to the millionth. */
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
