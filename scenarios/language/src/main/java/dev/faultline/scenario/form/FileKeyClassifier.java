package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.SpellingSuggester;
import dev.faultline.scenario.tree.WordListFormatter;
import dev.faultline.values.AcceptedConfigKeys;
import dev.faultline.values.KeyResemblance;
import dev.faultline.values.PropertyKeyCatalog;
import dev.faultline.values.PropertySection;
import dev.faultline.values.TranslatedSettings.Setting;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells a mistake from a plugin's key, among the keys that a {@link PropertySection} lacks.
 *
 * @param own the keys of the section's record
 */
record FileKeyClassifier(
    List<String> own, AcceptedConfigKeys declared, PropertyKeyCatalog catalog) {
  /** A key in a file that is further than this from every known key is no typo. */
  private static final int MAX_TYPO_EDITS = 3;

  private static final int MAX_KEY_LENGTH = 200;
  private static final Pattern DOTTED_KEY = Pattern.compile("[a-z][a-z0-9_-]*\\.[\\w.-]+");
  private static final Pattern ASSIGNED_NAME = Pattern.compile("(?<![\\w.-])([\\w.-]++)\\s*+[=:]");

  /** Returns whether a line was probably meant to change a setting. */
  boolean isMistake(Setting line) {
    String key = line.key();
    if (catalog.placeOf(key).isPresent()) {
      return catalog.hasEffectElsewhere(key);
    }
    return !catalog.isPluginKey(key)
        && (isTypo(key)
            || KeyResemblance.find(key, own).isPresent()
            || (!line.value().isEmpty() && !longer(key).isEmpty()));
  }

  private List<String> longer(String key) {
    return own.stream().filter(name -> name.startsWith(key + ".")).toList();
  }

  /** A file is the real system's, which has none of our aliases. */
  private boolean isTypo(String key) {
    return SpellingSuggester.isWithin(MAX_TYPO_EDITS, dotted(key), known(declared.ignoredKeys()));
  }

  /** Returns a setting that is assigned inside a value, such as a command or an embedded file. */
  Optional<String> settingInValue(Setting line) {
    if (catalog.isPluginKey(line.key())) {
      return Optional.empty();
    }
    return ASSIGNED_NAME
        .matcher(line.value())
        .results()
        .map(assignment -> assignment.group(1))
        // A single word in a plugin's value, such as a URL, is that plugin's option.
        .filter(name -> name.contains(".") || name.contains("_") || !looksLikeProperty(line))
        .flatMap(name -> KeyResemblance.find(name, own).stream())
        .findFirst();
  }

  /** Returns the words that follow "unknown key". */
  String advice(String key) {
    Optional<String> place = catalog.placeOf(key);
    if (place.isPresent()) {
      return " here, it belongs " + place.get();
    }
    Optional<String> resembled = isTypo(key) ? Optional.empty() : KeyResemblance.find(key, own);
    String hint =
        resembled
            .map(setting -> "; did you mean '" + setting + "'?")
            .orElseGet(() -> SpellingSuggester.hint(dotted(key), known(declared.otherKeys())));
    if (!hint.isEmpty()) {
      return hint;
    }
    List<String> longer = longer(key);
    return longer.isEmpty()
        ? "; the keys of plugins are accepted only in a properties file"
        : ", expected " + WordListFormatter.either(longer);
  }

  private List<String> known(List<String> others) {
    return Stream.of(own, others, List.of(PropertySection.FILE)).flatMap(List::stream).toList();
  }

  private static String dotted(String key) {
    return key.replaceAll("[_-]|(?<=[a-z])(?=[A-Z])", ".");
  }

  static boolean looksLikeProperty(Setting line) {
    return line.key().length() <= MAX_KEY_LENGTH
        && DOTTED_KEY.matcher(line.key()).matches()
        && !line.value().isEmpty();
  }
}
