package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/** Codec for a text format that plain numbers are part of, such as {@code 500m} and {@code 2}. */
record QuantityCodec<T>(Codec<T> text) implements Codec<T> {

  private static final Pattern WHOLE_NUMBER = Pattern.compile("0|[1-9][0-9]{0,17}");

  @Override
  public String what() {
    return text.what();
  }

  @Override
  public T read(Value value) {
    return text.read(value);
  }

  @Override
  public Tree write(T value) {
    Tree written = text.write(value);
    return written instanceof Tree.Scalar scalar && WHOLE_NUMBER.matcher(scalar.text()).matches()
        ? Tree.number(Long.parseLong(scalar.text()))
        : written;
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.anyOf(
        List.of(text.schema(schemas), schemas.object().put("type", "number").put("minimum", 0)));
  }
}
