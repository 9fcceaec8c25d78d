package dev.faultline.histories.syntax;

import org.jspecify.annotations.Nullable;

/** Shares equal immutable values through a direct-mapped cache, in constant time and memory. */
public final class Interner {
  private static final int BITS = 14;
  private static final int GOLDEN_RATIO = 0x9E3779B9;

  private final @Nullable Object[] slots = new Object[1 << BITS];

  /** Returns a recent value that equals this one, or else the value itself. */
  @SuppressWarnings("unchecked")
  public <T> T intern(T value) {
    int slot = (value.hashCode() * GOLDEN_RATIO) >>> (Integer.SIZE - BITS);
    Object known = slots[slot];
    if (known != null && value.equals(known)) {
      return (T) known;
    }
    slots[slot] = value;
    return value;
  }
}
