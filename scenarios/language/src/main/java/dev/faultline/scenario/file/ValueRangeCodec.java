package dev.faultline.scenario.file;

import dev.faultline.scenario.Scale;
import dev.faultline.scenario.ValueRange;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.OneOfCodec;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Mapping;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Codec for a range: one value, {@code { oneOf: [1, 64] }} or {@code { between: [3, 7] }}. */
record ValueRangeCodec<T>(Codec<T> item, boolean numeric, OneOfCodec<ValueRange<T>> several)
    implements Codec<ValueRange<T>> {
  static <T> ValueRangeCodec<T> of(Class<?> type, Codec<T> item) {
    boolean numeric = Scale.of(type).isPresent();
    return new ValueRangeCodec<>(item, numeric, numeric ? between(item, oneOf(item)) : oneOf(item));
  }

  private static <T> OneOfCodec<ValueRange<T>> oneOf(Codec<T> item) {
    return OneOfCodec.<ValueRange<T>>of(item.what())
        .or(
            "oneOf",
            "Picks one of these values; a value listed twice is twice as likely.",
            ValueRange.OneOf.class::isInstance,
            Codecs.list(item, "a list of at least one value")
                .as(ValueRange.OneOf::new, possible -> ((ValueRange.OneOf<T>) possible).values()));
  }

  private static <T> OneOfCodec<ValueRange<T>> between(
      Codec<T> item, OneOfCodec<ValueRange<T>> several) {
    return several.or(
        "between",
        "Picks a value from the range [min, max], favouring small values.",
        ValueRange.Between.class::isInstance,
        Codecs.list(item, "a minimum and a maximum")
            .as(ValueRangeCodec::range, possible -> ends((ValueRange.Between<T>) possible)));
  }

  private static <T> ValueRange<T> range(List<T> ends) {
    if (ends.size() != 2) {
      throw new IllegalArgumentException(
          "expected two values, a minimum and a maximum, got " + ends.size());
    }
    return new ValueRange.Between<>(ends.getFirst(), ends.getLast());
  }

  private static <T> List<T> ends(ValueRange.Between<T> range) {
    return List.of(range.least(), range.most());
  }

  @Override
  public String what() {
    String others = numeric ? ", { between: […] } or { oneOf: […] }" : " or { oneOf: […] }";
    return item.what() + others;
  }

  @Override
  public ValueRange<T> read(Value value) {
    if (isRange(value.tree())) {
      return several.read(value);
    }
    if (numeric && value.tree() instanceof Mapping) {
      throw value.expected(what());
    }
    return ValueRange.only(item.read(value));
  }

  private boolean isRange(Tree tree) {
    return tree instanceof Mapping mapping
        && several.keys().stream().anyMatch(key -> mapping.find(key).isPresent());
  }

  @Override
  public Tree write(ValueRange<T> value) {
    return value instanceof ValueRange.OneOf<T>(List<T> values) && values.size() == 1
        ? item.write(values.getFirst())
        : several.write(value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.anyOf(item, several);
  }
}
