package dev.faultline.values;

import java.util.List;
import java.util.Optional;

/** What a {@link PropertySection} knows about keys other than its own. */
public interface PropertyCatalog {
  /** Returns the keys that are accepted without effect, in a fixed order. */
  List<String> ignoredKeys();

  /** Returns the prefixes under which any key is accepted without effect. */
  List<String> ignoredPrefixes();

  /** Returns where a key of another section belongs, in words that follow "it belongs ". */
  Optional<String> placeOf(String key);

  /** Returns whether another section simulates this key, so that ignoring it would mislead. */
  boolean hasEffectElsewhere(String key);

  /** Returns the real system's syntax for values of a type, where it differs from ours. */
  default Optional<ValueSyntax> syntaxOf(Class<?> type) {
    return Optional.empty();
  }

  /**
   * Returns the current name of a key in a file, which may have been written for an old release.
   */
  default String currentName(String key) {
    return key;
  }
}
