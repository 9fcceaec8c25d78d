package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Kind;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Codec for a time whose key ends in its unit: a plain number, or a duration such as 30s. */
record PropertyTimeCodec(Duration unit, String unitName) implements Codec<Duration> {
  private static final String WHOLE = "^[+-]?[0-9]{1,19}$";

  /** The longest duration of a scenario. Larger numbers mean "never", and so does this one. */
  private static final Duration LONGEST = Duration.ofHours(10_000);

  static Optional<Codec<?>> of(String key) {
    String suffix = key.substring(key.lastIndexOf('.') + 1);
    return switch (suffix) {
      case "ms" -> Optional.of(new PropertyTimeCodec(Duration.ofMillis(1), "milliseconds"));
      case "seconds" -> Optional.of(new PropertyTimeCodec(Duration.ofSeconds(1), suffix));
      case "minutes" -> Optional.of(new PropertyTimeCodec(Duration.ofMinutes(1), suffix));
      case "hours" -> Optional.of(new PropertyTimeCodec(Duration.ofHours(1), suffix));
      default -> Optional.empty();
    };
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
