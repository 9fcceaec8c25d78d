package dev.faultline.values;

import java.util.Objects;
import org.apiguardian.api.API;

/**
 * Wraps a third-party object so that it can be part of a message or a fact. The trace, the report
 * page and {@code --verify}, which compares two runs, all use its string form.
 *
 * @param object must not be modified afterwards; its {@link Object#toString} must describe its
 *     content, not its identity
 */
@API(status = API.Status.STABLE)
public record Foreign<T>(T object) {
  public Foreign {
    Objects.requireNonNull(object, "the wrapped object must not be null");
  }

  @Override
  public String toString() {
    return object.toString();
  }
}
