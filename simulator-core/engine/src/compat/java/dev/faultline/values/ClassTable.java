package dev.faultline.values;

import java.util.function.Function;

/**
 * @deprecated Use {@link PerClassCache}.
 */
@Deprecated
public final class ClassTable<V> extends PerClassCache<V> {
  public ClassTable(Function<Class<?>, V> compute) {
    super(compute);
  }
}
