package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.SpellingSuggester;
import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.scenario.tree.Tree.Kind;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.scenario.tree.Tree.Scalar;
import dev.faultline.values.AcceptedConfigKeys;
import dev.faultline.values.PropertyKeyCatalog;
import dev.faultline.values.PropertySection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The keys of a {@link PropertySection}: merges its file with its YAML, and sorts out the keys that
 * its record lacks. Their values are dropped here, because they may be passwords.
 *
 * @param own the keys of the record
 */
record PropertySectionReader(
    List<String> own, AcceptedConfigKeys declared, PropertyKeyCatalog catalog, Path folder) {
  /** A key in a file that is further than this from every known key is taken for a plugin's. */
  private static final int MAX_TYPO_EDITS = 3;

  private static final int MAX_KEY_LENGTH = 200;
  private static final Pattern DOTTED_KEY = Pattern.compile("[a-z][a-z0-9_-]*\\.[\\w.-]+");

  /** Returns the section as a mapping that has only the record's keys. */
  Value resolve(Value section) {
    boolean isFileName = section.tree() instanceof Scalar scalar && scalar.kind() == Kind.TEXT;
    if (!isFileName && !(section.tree() instanceof Mapping)) {
      throw section.expected("a mapping of settings, or the name of a properties file");
    }
    Optional<Value> file = isFileName ? Optional.of(section) : section.get(PropertySection.FILE);
    Map<String, Entry> fromFile = new LinkedHashMap<>();
    file.ifPresent(name -> read(name).forEach(entry -> put(entry, fromFile)));
    List<Entry> kept = new ArrayList<>();
    for (Entry entry : section.tree() instanceof Mapping yaml ? yaml.entries() : List.<Entry>of()) {
      boolean replaces = fromFile.remove(entry.key()) != null;
      boolean unsets =
          entry.value() instanceof Scalar scalar
              && scalar.kind() == Kind.NOTHING
              && (replaces || (file.isPresent() && own.contains(entry.key())));
      if (!unsets && !entry.key().equals(PropertySection.FILE) && keeps(section, entry, false)) {
        kept.add(entry);
      }
    }
    for (Entry entry : fromFile.values()) {
      if (keeps(section, entry, true)) {
        kept.add(entry);
      }
    }
    return new Value(new Mapping(kept, section.tree().place()), section.path(), section.files());
  }

  /** A key's current name takes precedence over a former one. */
  private void put(Entry entry, Map<String, Entry> entries) {
    String key = catalog.currentName(entry.key());
    if (key.equals(entry.key())) {
      entries.put(key, entry);
    } else {
      entries.putIfAbsent(key, new Entry(key, entry.value(), entry.place()));
    }
  }

  private List<Entry> read(Value file) {
    List<Entry> entries = PropertiesFile.read(file, folder);
    if (entries.isEmpty()) {
      file.files().ifPresent(files -> files.warn(file.path(), "the file has no settings"));
    } else if (entries.stream()
        .noneMatch(entry ->
            looksLikeProperty(entry)
                || isTypo(entry.key())
                || catalog.hasEffectElsewhere(entry.key()))) {
      throw new InputException(
          entries.getFirst().place(),
          file.path() + ": expected lines such as " + own.getFirst() + "=…, got none");
    }
    return entries;
  }

  /** Returns whether the record has the key; any other key is reported as ignored, or refused. */
  private boolean keeps(Value section, Entry entry, boolean inFile) {
    String key = entry.key();
    if (own.contains(key)) {
      return true;
    }
    boolean isIgnored = declared.ignores(key);
    if (!isIgnored && (!inFile || isMistake(key))) {
      throw new InputException(entry.place(), section.child(key) + ": unknown key" + advice(key));
    }
    if (isIgnored) {
      UnsimulatedKeys.report(section, key, declared);
    } else {
      // What does not look like a key may be the rest of a secret whose line lost its backslash.
      String shown = looksLikeProperty(entry) ? key : "line " + entry.place().line();
      section.files().ifPresent(files -> files.ignore(section.path(), shown + " (unknown)"));
    }
    return false;
  }

  private boolean isMistake(String key) {
    return catalog.placeOf(key).isPresent() ? catalog.hasEffectElsewhere(key) : isTypo(key);
  }

  /** A file is the real system's, which has none of our aliases. */
  private boolean isTypo(String key) {
    return SpellingSuggester.isWithin(MAX_TYPO_EDITS, dotted(key), known(declared.ignoredKeys()));
  }

  private String advice(String key) {
    Optional<String> place = catalog.placeOf(key);
    if (place.isPresent()) {
      return " here, it belongs " + place.get();
    }
    String hint = SpellingSuggester.hint(dotted(key), known(declared.otherKeys()));
    if (!hint.isEmpty()) {
      return hint;
    }
    List<String> longer = own.stream().filter(name -> name.startsWith(key + ".")).toList();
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

  private static boolean looksLikeProperty(Entry entry) {
    return entry.key().length() <= MAX_KEY_LENGTH
        && DOTTED_KEY.matcher(entry.key()).matches()
        && entry.value() instanceof Scalar value
        && !value.text().isEmpty();
  }

  /** Extends the schema of the record by the file. */
  ObjectNode addTo(ObjectNode record, Schemas schemas) {
    ObjectNode name = schemas.types(List.of("string"));
    ObjectNode properties = record.withObjectProperty("properties");
    properties.set(
        PropertySection.FILE,
        schemas.described(
            "A properties file, relative to the scenario; the other keys override it.", name));
    return schemas.anyOf(List.of(name, record));
  }
}
