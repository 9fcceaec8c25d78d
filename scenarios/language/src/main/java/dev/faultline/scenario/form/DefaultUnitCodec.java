package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Kind;
import dev.faultline.scenario.tree.Tree.Scalar;
import dev.faultline.values.DataSize;
import dev.faultline.values.Durations;
import dev.faultline.values.PlainUnit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for a setting with a {@link PlainUnit}, which reads both a plain number and one with a
 * unit.
 *
 * @param own the codec of the setting's type, which also writes it
 * @param isDuration whether that type is {@link Duration}, and not a whole number
 */
record DefaultUnitCodec<T>(Codec<T> own, boolean isDuration, String unit) implements Codec<T> {
  private static final String BYTES = "bytes";
  private static final String NUMBER = "[0-9]*\\.?[0-9]+";
  private static final String WITH_UNIT = "^" + NUMBER + " *[a-zA-Zµ]+$";

  private static final Map<String, String> SUFFIXES =
      Map.of("ms", "ms", "seconds", "s", "minutes", "m", "hours", "h");

  DefaultUnitCodec {
    if (isDuration || !unit.equals(BYTES)) {
      requireTime(unit);
    }
  }

  static boolean isTime(String unit) {
    return SUFFIXES.containsKey(unit);
  }

  /** Returns the length of a unit of time, and refuses any other unit. */
  static Duration length(String unit) {
    return Duration.ofNanos(Durations.parseNanos("1" + suffix(unit)));
  }

  private static String suffix(String unit) {
    requireTime(unit);
    return SUFFIXES.getOrDefault(unit, unit);
  }

  private static void requireTime(String unit) {
    if (!isTime(unit)) {
      throw new IllegalArgumentException(
          "@PlainUnit must be ms, seconds, minutes, hours or, for an int, bytes, got '"
              + unit
              + "'");
    }
  }

  @Override
  public String what() {
    return own.what();
  }

  @Override
  public T read(Value value) {
    if (!(value.tree() instanceof Scalar scalar)
        || !scalar.text().matches(isDuration ? NUMBER : WITH_UNIT)) {
      return own.read(value);
    }
    Scalar converted =
        isDuration
            ? new Scalar(scalar.text() + suffix(unit), Kind.TEXT, scalar.place())
            : new Scalar(Long.toString(count(value, scalar.text())), Kind.NUMBER, scalar.place());
    return own.read(new Value(converted, value.path(), value.files()));
  }

  private long count(Value value, String text) {
    if (unit.equals(BYTES)) {
      return value.checked(() -> DataSize.parse(text)).bytes();
    }
    long nanos = Codecs.DURATION.read(value).toNanos();
    long each = length(unit).toNanos();
    if (nanos % each != 0) {
      throw value.expected("a whole number of " + unit);
    }
    return nanos / each;
  }

  @Override
  public Tree write(T value) {
    return own.write(value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.anyOf(
        List.of(
            own.schema(schemas),
            isDuration ? schemas.types(List.of("number")) : schemas.text(WITH_UNIT)));
  }
}
