package dev.faultline.values;

import java.util.List;
import java.util.Optional;

/**
 * What a {@link PropertySection} knows about the keys of other sections, about their syntax, and
 * about the files in which the real system's users keep them.
 */
public interface PropertyKeyCatalog {
  /** A key beside {@code file} that says how to read it. */
  record FileOption(String key, String description) {}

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
   * Returns the syntax that takes precedence in a settings file, where the same text means
   * something else than in a scenario.
   */
  default Optional<RealSystemValueSyntax> syntaxInFile(Class<?> type) {
    return Optional.empty();
  }

  /**
   * Returns the current name of a key in a file, which may have been written for an old release.
   */
  default String currentName(String key) {
    return key;
  }

  /** Returns whether a key is that of a known plugin, however much it resembles a setting. */
  default boolean isPluginKey(String key) {
    return false;
  }

  /** Returns whether a key that is not simulated only gives a name, an address or a format. */
  default boolean isDescriptive(String key) {
    return false;
  }

  /**
   * Returns the setting whose warning is ended by a key that is not simulated, because with this
   * value the real system behaves as the model does.
   */
  default Optional<String> confirmedBy(String key, String value) {
    return Optional.empty();
  }

  default List<FileOption> fileOptions() {
    return List.of();
  }

  /**
   * Returns the settings in a file under the section's keys.
   *
   * @throws SettingsFileException if the file has nothing for this section, or is ambiguous
   */
  default TranslatedSettings translate(SettingsRequest request) {
    return TranslatedSettings.verbatim(request.file().flattened());
  }
}
