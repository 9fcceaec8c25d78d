package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for a section that can be enabled or disabled: {@code false}, {@code true}, or the keys
 * that differ from the defaults.
 *
 * @param keys the codec of the section's record, with a default for every key
 */
record OptionalSectionCodec<R extends Record>(RecordCodec<R> keys) implements Codec<Optional<R>> {
  @Override
  public String what() {
    return "true, false or " + keys.what();
  }

  @Override
  public Optional<R> read(Value value) {
    if (value.tree() instanceof Tree.Mapping) {
      return Optional.of(keys.read(value));
    }
    return Boolean.parseBoolean(value.scalar(this, Tree.Kind.BOOLEAN))
        ? Optional.of(keys.read(new Value(Tree.mapping(List.of()), value.path())))
        : Optional.empty();
  }

  @Override
  public Tree write(Optional<R> section) {
    return section.map(keys::write).orElse(Tree.truth(false));
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.anyOf(Codecs.BOOLEAN, keys);
  }
}
