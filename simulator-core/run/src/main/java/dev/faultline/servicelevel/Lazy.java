package dev.faultline.servicelevel;

import java.util.function.Supplier;

/** A value that is computed on first use, and then releases its inputs. */
final class Lazy<T> {
  private Supplier<T> source;

  Lazy(Supplier<T> compute) {
    source =
        () -> {
          T value = compute.get();
          source = () -> value;
          return value;
        };
  }

  T get() {
    return source.get();
  }
}
