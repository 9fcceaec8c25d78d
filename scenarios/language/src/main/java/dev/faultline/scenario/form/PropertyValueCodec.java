package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Kind;
import dev.faultline.scenario.tree.Tree.Scalar;
import dev.faultline.scenario.tree.Tree.Sequence;
import dev.faultline.values.PlainUnit;
import dev.faultline.values.RecordShape;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for a value in a {@link dev.faultline.values.PropertySection}. Properties have no types, so
 * text may stand for a number, a boolean or a comma-separated list.
 */
record PropertyValueCodec<T>(Codec<T> typed, Class<?> type) implements Codec<T> {
  private static final String WHOLE = "^[+-]?[0-9]+$";
  private static final String BOOLEAN = "^([Tt][Rr][Uu][Ee]|[Ff][Aa][Ll][Ss][Ee])$";

  static Codec<?> of(RecordComponent component, Class<?> type, Codec<?> typed) {
    PlainUnit unit = component.getAnnotation(PlainUnit.class);
    String key = RecordShape.key(component);
    String name = unit == null ? key.substring(key.lastIndexOf('.') + 1) : unit.value();
    if (type == Duration.class && (unit != null || DefaultUnitCodec.isTime(name))) {
      return UnitSuffixedTimeCodec.in(name);
    }
    Codec<?> plain = new PropertyValueCodec<>(typed, type);
    return unit == null ? plain : new DefaultUnitCodec<>(plain, /* isDuration= */ false, name);
  }

  @Override
  public String what() {
    return typed.what();
  }

  @Override
  public T read(Value value) {
    if (!(value.tree() instanceof Scalar scalar) || scalar.kind() == Kind.NOTHING) {
      return typed.read(value);
    }
    if (isWhole() && scalar.text().matches(WHOLE)) {
      requireFits(value, scalar.text());
    }
    return typed.read(new Value(retyped(scalar), value.path(), value.files()));
  }

  private void requireFits(Value value, String digits) {
    long most = type == Integer.class ? Integer.MAX_VALUE : Long.MAX_VALUE;
    if (Double.parseDouble(digits) > (double) most) {
      throw value.expected("at most " + most);
    }
  }

  private Tree retyped(Scalar scalar) {
    String text = scalar.text();
    if (type == List.class) {
      return new Sequence(
          Stream.of(text.split(","))
              .filter(item -> !item.isBlank())
              .<Tree>map(item -> new Scalar(item.strip(), Kind.TEXT, scalar.place()))
              .toList(),
          scalar.place());
    }
    if (type == Boolean.class && text.matches(BOOLEAN)) {
      return new Scalar(text, Kind.BOOLEAN, scalar.place());
    }
    return isWhole() || type == Double.class
        ? new Scalar(text, Kind.NUMBER, scalar.place())
        : scalar;
  }

  private boolean isWhole() {
    return type == Integer.class || type == Long.class;
  }

  @Override
  public Tree write(T value) {
    return typed.write(value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    if (typed instanceof QuantityCodec<T>(Codec<T> text)) {
      return schemas.anyOf(List.of(text.schema(schemas), schemas.types(List.of("number"))));
    }
    ObjectNode schema = typed.schema(schemas);
    if (type == List.class) {
      return schemas.anyOf(List.of(schema, schemas.types(List.of("string"))));
    }
    return isWhole() || type == Boolean.class
        ? schemas.anyOf(List.of(schema, schemas.text(isWhole() ? WHOLE : BOOLEAN)))
        : schema;
  }
}
