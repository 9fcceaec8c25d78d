package dev.faultline.isolation;

import java.util.List;

/**
 * A read or a write within a transaction. Keys and values are compared with {@code equals} and
 * shown with {@code toString}.
 */
public sealed interface MicroOp {
  /** Returns the key that is read or written. */
  Object key();

  /**
   * Reads a key.
   *
   * @param values the elements of a list, or the one value of a register; empty if the key is
   *     absent or the result is not known yet
   */
  record Read(Object key, List<?> values) implements MicroOp {
    public Read {
      values = List.copyOf(values);
    }
  }

  /** Appends to a list or overwrites a register, with a value that is unique for the key. */
  record Write(Object key, Object value) implements MicroOp {}
}
