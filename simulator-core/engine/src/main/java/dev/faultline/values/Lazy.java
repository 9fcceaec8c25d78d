package dev.faultline.values;

import java.util.function.Supplier;

/** A value that is computed on first use, and then releases its inputs. */
public final class Lazy<T> implements Supplier<T> {
  private Supplier<T> source;

  public Lazy(Supplier<T> compute) {
    source =
        () -> {
          T value = compute.get();
          source = () -> value;
          return value;
        };
  }

  @Override
  public T get() {
    return source.get();
  }
}
