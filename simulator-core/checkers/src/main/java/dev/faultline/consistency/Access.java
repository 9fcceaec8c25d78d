package dev.faultline.consistency;

import java.util.Collection;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A read or a write of one key. A key holds a register, a grow-only set or a counter. Keys, values
 * and elements are compared with {@code equals}; a null value means that the key is absent.
 */
@API(status = API.Status.STABLE)
public sealed interface Access {
  /** Returns the key, whose {@code toString} names it in findings. */
  Object key();

  /** Returns whether this access changes its key. */
  default boolean writes() {
    return this instanceof Write
        || this instanceof Append
        || this instanceof Add
        || this instanceof Increment;
  }

  /** Returned a register's value. A compare-and-set is a read of the expected value and a write. */
  record Read(Object key, @Nullable Object value) implements Access {}

  /** Found that a register does not have a value, as a compare-and-set that does not match. */
  record Mismatch(Object key, @Nullable Object value) implements Access {}

  /** Replaced a register's value. */
  record Write(Object key, @Nullable Object value) implements Access {}

  /** Appended to a register that holds a string or is absent. */
  record Append(Object key, String text) implements Access {}

  /** Added an element to a set. */
  record Add(Object key, Object element) implements Access {}

  /** Returned all elements of a set. */
  record ReadSet(Object key, Collection<?> elements) implements Access {}

  /** Added to a counter; the amount may be negative. */
  record Increment(Object key, long amount) implements Access {}

  /** Returned a counter's value. */
  record ReadCounter(Object key, long value) implements Access {}

  /** Returns the accesses of a compare-and-set; one of unknown outcome counts as matched. */
  static List<Access> compareAndSet(
      Object key, @Nullable Object expected, @Nullable Object value, boolean matched) {
    return matched
        ? List.of(new Read(key, expected), new Write(key, value))
        : List.of(new Mismatch(key, expected));
  }
}
