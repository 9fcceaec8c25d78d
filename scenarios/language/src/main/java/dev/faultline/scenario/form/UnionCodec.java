package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for a type that has two notations, such as a word or a mapping.
 *
 * @param readsFirst whether a YAML value is in the first notation
 * @param writesFirst whether a value is written in the first notation
 */
public record UnionCodec<T>(
    String what,
    Codec<T> first,
    Codec<T> second,
    Predicate<Value> readsFirst,
    Predicate<T> writesFirst)
    implements Codec<T> {
  @Override
  public T read(Value value) {
    return (readsFirst.test(value) ? first : second).read(value);
  }

  @Override
  public Tree write(T value) {
    return (writesFirst.test(value) ? first : second).write(value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.anyOf(first, second);
  }
}
