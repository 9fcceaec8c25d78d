package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A codec that is built on first use. A grammar is built for each scenario, including each seed of
 * a campaign, and a scenario uses only a small part of it. It is not thread-safe.
 */
public final class LazyCodec<T> implements Form<T> {
  private final Supplier<Form<T>> factory;
  private @Nullable Form<T> built;

  public LazyCodec(Supplier<Form<T>> factory) {
    this.factory = factory;
  }

  private Form<T> form() {
    if (built == null) {
      built = factory.get();
    }
    return built;
  }

  @Override
  public String what() {
    return form().what();
  }

  @Override
  public T read(Value value) {
    return form().read(value);
  }

  @Override
  public Tree write(T value) {
    return form().write(value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return form().schema(schemas);
  }
}
