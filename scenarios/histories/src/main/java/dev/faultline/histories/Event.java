package dev.faultline.histories;

import dev.faultline.histories.syntax.ParsedValueHelpers;
import java.util.Map;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The invocation or the completion of an operation, as Jepsen records it.
 *
 * <p>Values are null, booleans, numbers, strings, lists, sets and maps. An integer is a {@code
 * Long} if it fits, and an EDN keyword is a string without the colon.
 *
 * @param function the field {@code f}, such as {@code read}
 * @param fields all fields by their names, such as {@code value} and {@code error}
 */
@API(status = API.Status.STABLE)
public record Event(long process, Type type, String function, Map<?, ?> fields) {
  /** What happened to the operation. */
  public enum Type {
    /** It started. */
    INVOKE,
    /** It took effect. */
    OK,
    /** It had no effect. */
    FAIL,
    /** It may take effect at any time, or never. */
    INFO
  }

  /**
   * Returns the argument of an invocation, or the result of a completion.
   *
   * @throws IllegalArgumentException if the event has no field {@code value}
   */
  public @Nullable Object value() {
    return ParsedValueHelpers.field(fields, "value");
  }
}
