package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/** A codec that converts the values of another codec to and from another type. */
record MappedCodec<T, U>(Codec<T> codec, Function<T, U> to, Function<U, T> from)
    implements Codec<U> {
  @Override
  public String what() {
    return codec.what();
  }

  @Override
  public U read(Value value) {
    T read = codec.read(value);
    return value.checked(() -> to.apply(read));
  }

  @Override
  public Tree write(U value) {
    return codec.write(from.apply(value));
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return codec.schema(schemas);
  }
}
