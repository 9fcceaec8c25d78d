package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import tools.jackson.databind.node.ObjectNode;

/**
 * @deprecated Use {@link Codec}.
 */
@Deprecated
class ForwardingForm<R> implements Form<R> {
  private final Codec<R> codec;

  ForwardingForm(Codec<R> codec) {
    this.codec = codec;
  }

  @Override
  public String what() {
    return codec.what();
  }

  @Override
  public R read(Value value) {
    return codec.read(value);
  }

  @Override
  public Tree write(R value) {
    return codec.write(value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return codec.schema(schemas);
  }
}
