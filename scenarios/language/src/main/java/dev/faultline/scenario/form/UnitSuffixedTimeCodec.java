package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Kind;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for a time in a properties section. Unlike {@link DefaultUnitCodec} it follows the format
 * of the real system's files: numbers are whole, -1 means no limit, and a time is written as a
 * number.
 */
record UnitSuffixedTimeCodec(Duration unit, String unitName) implements Codec<Duration> {
  private static final String WHOLE = "^[+-]?[0-9]{1,19}$";

  /** The longest duration of a scenario. Larger numbers mean "never", and so does this one. */
  private static final Duration LONGEST = Duration.ofHours(10_000);

  static UnitSuffixedTimeCodec in(String unit) {
    return new UnitSuffixedTimeCodec(
        DefaultUnitCodec.length(unit), unit.equals("ms") ? "milliseconds" : unit);
  }

  @Override
  public String what() {
    return "a whole number of " + unitName + ", or a duration such as 30s";
  }

  @Override
  public Duration read(Value value) {
    String text = value.scalar(this, Kind.TEXT, Kind.NUMBER, Kind.BOOLEAN);
    if (text.matches(WHOLE)) {
      BigInteger count = new BigInteger(text);
      if (count.compareTo(BigInteger.valueOf(-1)) < 0) {
        throw value.expected("a time that is not negative, or -1 where that means no limit");
      }
      if (count.bitLength() >= Long.SIZE) {
        throw value.expected("at most " + Long.MAX_VALUE);
      }
      return unit.multipliedBy(count.min(BigInteger.valueOf(LONGEST.dividedBy(unit))).longValue());
    }
    if (!text.matches("[0-9.]+ *\\p{L}+")) {
      throw value.expected(what());
    }
    return Codecs.DURATION.read(value);
  }

  @Override
  public Tree write(Duration value) {
    long count = value.dividedBy(unit);
    return unit.multipliedBy(count).equals(value)
        ? Tree.number(count)
        : Codecs.DURATION.write(value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.named(
        "PropertyTime",
        () ->
            schemas.anyOf(
                List.of(
                    schemas.whole(-1, Long.MAX_VALUE),
                    schemas.text(WHOLE),
                    Codecs.DURATION.schema(schemas))));
  }
}
