package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import java.util.List;
import java.util.SequencedMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * @deprecated Use {@link EnumCodec}.
 */
@Deprecated
public record EnumForm<T>(SequencedMap<String, T> words) implements Form<T> {
  public EnumForm {
    words = new EnumCodec<>(words).words();
  }

  public static EnumForm<String> of(List<String> words) {
    return new EnumForm<>(EnumCodec.of(words).words());
  }

  @Override
  public String what() {
    return new EnumCodec<>(words).what();
  }

  @Override
  public T read(Value value) {
    return new EnumCodec<>(words).read(value);
  }

  @Override
  public Tree write(T value) {
    return new EnumCodec<>(words).write(value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return new EnumCodec<>(words).schema(schemas);
  }
}
