package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A codec that is built on first use. A grammar is built for each scenario, including each seed of
 * a campaign, and a scenario uses only a small part of it. It is not thread-safe.
 */
public final class LazyCodec<T> implements Codec<T> {
  private final Supplier<Codec<T>> factory;
  private @Nullable Codec<T> built;

  public LazyCodec(Supplier<Codec<T>> factory) {
    this.factory = factory;
  }

  private Codec<T> codec() {
    if (built == null) {
      built = factory.get();
    }
    return built;
  }

  @Override
  public String what() {
    return codec().what();
  }

  @Override
  public T read(Value value) {
    return codec().read(value);
  }

  @Override
  public Tree write(T value) {
    return codec().write(value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return codec().schema(schemas);
  }
}
