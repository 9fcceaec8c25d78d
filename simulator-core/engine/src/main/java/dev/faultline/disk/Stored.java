package dev.faultline.disk;

import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The result of reading from a disk.
 *
 * @param <T> the type written
 */
@API(status = API.Status.STABLE)
public sealed interface Stored<T> {
  /** Nothing was ever written, or nothing that was written survived. */
  record Empty<T>() implements Stored<T> {}

  /** An intact value. */
  record Value<T>(T value) implements Stored<T> {}

  /** Something was written here and its checksum does not match. */
  record Damaged<T>() implements Stored<T> {}

  /** Returns the value if it is intact, and empty otherwise. */
  default Optional<T> whole() {
    return this instanceof Value<T>(T value) ? Optional.of(value) : Optional.empty();
  }
}
