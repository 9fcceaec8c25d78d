package dev.faultline.values;

import java.util.Objects;
import org.apiguardian.api.API;

/**
 * An object of a library as a part of a message or a fact. Whatever looks at it sees its text: the
 * trace, the report page, and {@code --verify}, which compares the texts of two runs.
 *
 * @param object is not changed any more; its {@link Object#toString} says what is in it, and not
 *     where it lies in memory
 */
@API(status = API.Status.STABLE)
public record Foreign<T>(T object) {
  public Foreign {
    Objects.requireNonNull(object, "there is no object");
  }

  @Override
  public String toString() {
    return object.toString();
  }
}
