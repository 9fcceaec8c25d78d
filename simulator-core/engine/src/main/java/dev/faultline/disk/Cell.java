package dev.faultline.disk;

import org.apiguardian.api.API;

/**
 * A small durable value that is replaced as a whole.
 *
 * @param <T> an immutable type
 */
@API(status = API.Status.STABLE)
public interface Cell<T> {
  /** Returns the cell's content: empty, a value, or damaged. */
  Stored<T> read();

  /** Replaces the value. The write is durable once a later sync completes. */
  void write(T value);
}
