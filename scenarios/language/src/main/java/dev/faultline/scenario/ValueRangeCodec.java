package dev.faultline.scenario;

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
record ValueRangeCodec<T>(Codec<T> item, boolean numeric, OneOfCodec<Possible<T>> several)
    implements Codec<Possible<T>> {
  static <T> ValueRangeCodec<T> of(Class<?> type, Codec<T> item) {
    boolean numeric = Scale.of(type).isPresent();
    return new ValueRangeCodec<>(item, numeric, numeric ? between(item, oneOf(item)) : oneOf(item));
  }

  private static <T> OneOfCodec<Possible<T>> oneOf(Codec<T> item) {
    return OneOfCodec.<Possible<T>>of(item.what())
        .or(
            "oneOf",
            "Picks one of these values; a value listed twice is twice as likely.",
            Possible.OneOf.class::isInstance,
            Codecs.list(item, "a list of at least one value")
                .as(Possible.OneOf::new, possible -> ((Possible.OneOf<T>) possible).values()));
  }

  private static <T> OneOfCodec<Possible<T>> between(
      Codec<T> item, OneOfCodec<Possible<T>> several) {
    return several.or(
        "between",
        "Picks a value from the range [min, max], favouring small values.",
        Possible.Between.class::isInstance,
        Codecs.list(item, "a minimum and a maximum")
            .as(ValueRangeCodec::range, possible -> ends((Possible.Between<T>) possible)));
  }

  private static <T> Possible<T> range(List<T> ends) {
    if (ends.size() != 2) {
      throw new IllegalArgumentException(
          "expected two values, a minimum and a maximum, got " + ends.size());
    }
    return new Possible.Between<>(ends.getFirst(), ends.getLast());
  }

  private static <T> List<T> ends(Possible.Between<T> range) {
    return List.of(range.least(), range.most());
  }

  @Override
  public String what() {
    String others = numeric ? ", { between: […] } or { oneOf: […] }" : " or { oneOf: […] }";
    return item.what() + others;
  }

  @Override
  public Possible<T> read(Value value) {
    if (isRange(value.tree())) {
      return several.read(value);
    }
    if (numeric && value.tree() instanceof Mapping) {
      throw value.expected(what());
    }
    return Possible.only(item.read(value));
  }

  private boolean isRange(Tree tree) {
    return tree instanceof Mapping mapping
        && several.keys().stream().anyMatch(key -> mapping.find(key).isPresent());
  }

  @Override
  public Tree write(Possible<T> value) {
    return value instanceof Possible.OneOf<T>(List<T> values) && values.size() == 1
        ? item.write(values.getFirst())
        : several.write(value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.anyOf(item, several);
  }
}
