package dev.faultline.servicelevel;

import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A value that is computed on first use. Threads that race for it each compute an equal one. */
final class Lazy<T> {
  /** Is cleared after its use, to release the inputs. */
  private volatile @Nullable Supplier<T> compute;

  private volatile @Nullable T value;

  Lazy(Supplier<T> compute) {
    this.compute = compute;
  }

  T get() {
    Supplier<T> pending = compute;
    if (pending != null) {
      value = pending.get();
      compute = null;
    }
    return Objects.requireNonNull(value);
  }
}
