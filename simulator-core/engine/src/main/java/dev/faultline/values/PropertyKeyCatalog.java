package dev.faultline.values;

import java.util.Optional;

/**
 * What a {@link PropertySection} knows about the keys of other sections, and about their syntax.
 */
public interface PropertyKeyCatalog {
  /** Returns where a key of another section belongs, in words that follow "it belongs ". */
  default Optional<String> placeOf(String key) {
    return Optional.empty();
  }

  /** Returns whether another section simulates this key, so that ignoring it would mislead. */
  default boolean hasEffectElsewhere(String key) {
    return placeOf(key).isPresent();
  }

  /** Returns the real system's syntax for values of a type, where it differs from ours. */
  default Optional<RealSystemValueSyntax> syntaxOf(Class<?> type) {
    return Optional.empty();
  }

  /**
   * Returns the current name of a key in a file, which may have been written for an old release.
   */
  default String currentName(String key) {
    return key;
  }
}
