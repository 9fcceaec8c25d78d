package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Tree;
import java.util.List;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/**
 * A codec for one kind of value in the scenario language: it reads, writes and describes the value.
 * Whatever it writes, it reads back equal, and its schema accepts whatever it reads.
 */
public interface Codec<T> {
  /** Describes the expected value, for error messages: {@code "a share such as 0.1%"}. */
  String what();

  /** Reads a value, or throws {@link InputException} if it is invalid. */
  T read(Value value);

  Tree write(T value);

  /**
   * Returns whether a value stands for an empty list, which a record omits if it is the default.
   */
  default boolean isEmpty(T value) {
    return List.of().equals(value);
  }

  /** Describes the values in JSON Schema, draft-07. */
  ObjectNode schema(Schemas schemas);

  /**
   * Adapts this codec to another type.
   *
   * @param to converts a value that was read; may throw an {@link IllegalArgumentException}
   * @param from the inverse of {@code to}
   */
  default <U> Codec<U> as(Function<T, U> to, Function<U, T> from) {
    return new MappedCodec<>(this, to, from);
  }
}
