package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Kind;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for a value type with a text format.
 *
 * @param pattern a regular expression for the text, valid in JavaScript too
 * @param parse throws an {@link IllegalArgumentException} for invalid text
 */
record TextCodec<T>(
    String what, String pattern, Function<String, T> parse, Function<T, String> print)
    implements Codec<T> {
  @Override
  public T read(Value value) {
    String text = value.scalar(this, Kind.TEXT, Kind.NUMBER, Kind.BOOLEAN);
    return value.checked(() -> parse.apply(text));
  }

  @Override
  public Tree write(T value) {
    return Tree.text(print.apply(value));
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.text(pattern);
  }
}
