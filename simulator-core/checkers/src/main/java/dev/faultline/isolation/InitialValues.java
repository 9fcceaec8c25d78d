package dev.faultline.isolation;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What registers hold before the history begins: a value for some keys, and one for the rest. */
record InitialValues(Map<?, ?> byKey, Optional<?> otherwise) {
  static final InitialValues NONE = new InitialValues(Map.of(), Optional.empty());

  /** Returns the initial value of a key, or null if it is absent. */
  @Nullable Object of(Object key) {
    Object value = byKey.get(key);
    return value != null ? value : otherwise.orElse(null);
  }
}
