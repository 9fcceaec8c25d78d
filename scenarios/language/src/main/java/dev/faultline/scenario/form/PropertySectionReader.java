package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Place;
import dev.faultline.scenario.tree.SecretKeyDetector;
import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.scenario.tree.Tree.Kind;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.scenario.tree.Tree.Scalar;
import dev.faultline.values.AcceptedConfigKeys;
import dev.faultline.values.PropertyKeyCatalog;
import dev.faultline.values.PropertyKeyCatalog.FileOption;
import dev.faultline.values.PropertySection;
import dev.faultline.values.SettingsFileException;
import dev.faultline.values.SettingsRequest;
import dev.faultline.values.TranslatedSettings;
import dev.faultline.values.TranslatedSettings.Setting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * The keys of a {@link PropertySection}: merges its file with its YAML, and sorts out the keys that
 * its record lacks. Their values are dropped here, because they may be passwords.
 *
 * @param own the keys of the record
 */
record PropertySectionReader(
    List<String> own, AcceptedConfigKeys declared, PropertyKeyCatalog catalog, Path folder) {
  /** A value with other characters, such as a URL, may contain a password. */
  private static final Pattern PRINTABLE_VALUE = Pattern.compile("[\\w.,+ -]{1,80}");

  /** Returns the section as a mapping that has only the record's keys. */
  Value resolve(Value section) {
    Optional<Value> file = fileOf(section);
    if (file.isEmpty() && !(section.tree() instanceof Mapping)) {
      throw section.expected("a mapping of settings, or the name of a properties file");
    }
    Optional<TranslatedSettings> translated = translate(section);
    Map<String, Setting> fromFile = new LinkedHashMap<>();
    translated.ifPresent(all -> all.settings().forEach(setting -> put(setting, fromFile)));
    List<Entry> kept = new ArrayList<>();
    for (Entry entry : section.tree() instanceof Mapping yaml ? yaml.entries() : List.<Entry>of()) {
      if (entry.key().equals(PropertySection.FILE) || (file.isPresent() && isOption(entry.key()))) {
        continue;
      }
      boolean replaces = fromFile.remove(entry.key()) != null;
      boolean unsets =
          entry.value() instanceof Scalar scalar
              && scalar.kind() == Kind.NOTHING
              && (replaces || (file.isPresent() && own.contains(entry.key())));
      if (!unsets && keeps(section, entry)) {
        kept.add(entry);
      }
    }
    List<Setting> taken = fromFile.values().stream().filter(line -> keeps(section, line)).toList();
    taken.forEach(line -> kept.add(entry(line)));
    translated.ifPresent(all -> report(section, file.orElseThrow(), all, taken));
    return new Value(new Mapping(kept, section.tree().place()), section.path(), section.files());
  }

  /** Returns the value that names the file of a section. */
  static Optional<Value> fileOf(Value section) {
    return section.tree() instanceof Scalar scalar && scalar.kind() == Kind.TEXT
        ? Optional.of(section)
        : section.get(PropertySection.FILE);
  }

  /** Reads the file of a section, if it has one. */
  Optional<TranslatedSettings> translate(Value section) {
    return fileOf(section).map(file -> translate(section, file));
  }

  private TranslatedSettings translate(Value section, Value reference) {
    ParsedSettingsFile file = ParsedSettingsFile.read(reference, folder);
    Map<String, String> options = new LinkedHashMap<>();
    for (FileOption option : catalog.fileOptions()) {
      section
          .get(option.key())
          .filter(value -> !(value.tree() instanceof Scalar none && none.kind() == Kind.NOTHING))
          .ifPresent(value ->
              options.put(option.key(), value.scalar(Codecs.TEXT, Kind.TEXT, Kind.NUMBER)));
    }
    try {
      TranslatedSettings translated =
          catalog.translate(
              new SettingsRequest(file, Codecs.TEXT.read(reference), section.path(), options));
      if (translated.format().isEmpty()) {
        requireSettings(reference, translated.settings(), file.isYaml());
      }
      return translated;
    } catch (SettingsFileException e) {
      throw reference.error("'" + Codecs.TEXT.read(reference) + "' " + e.getMessage());
    }
  }

  /** The paths of any YAML look like the keys of plugins, so it needs a key that is known. */
  private void requireSettings(Value file, List<Setting> lines, boolean isYaml) {
    if (!lines.isEmpty()
        && lines.stream()
            .noneMatch(line ->
                (!isYaml && FileKeyClassifier.looksLikeProperty(line))
                    || own.contains(line.key())
                    || declared.ignores(line.key())
                    || classifier().isMistake(line)
                    || classifier().settingInValue(line).isPresent())) {
      throw new InputException(
          place(lines.getFirst()),
          file.path()
              + ": expected lines such as "
              + own.getFirst()
              + (isYaml ? ": …" : "=…")
              + ", got none");
    }
  }

  private boolean isOption(String key) {
    return catalog.fileOptions().stream().anyMatch(option -> option.key().equals(key));
  }

  /** A key's current name takes precedence over a former one. */
  private void put(Setting line, Map<String, Setting> lines) {
    String key = catalog.currentName(line.key());
    if (key.equals(line.key())) {
      lines.put(key, line);
    } else {
      lines.putIfAbsent(
          key, new Setting(key, line.value(), line.position(), line.isDefault(), line.problem()));
    }
  }

  /** Returns whether the record has a key of the scenario; any other is reported, or refused. */
  private boolean keeps(Value section, Entry entry) {
    String key = entry.key();
    if (own.contains(key)) {
      return true;
    }
    if (!declared.ignores(key)) {
      String problem =
          isOption(key)
              ? "applies only to a settings file; add the key 'file'"
              : "unknown key" + classifier().advice(key);
      throw new InputException(entry.place(), section.child(key) + ": " + problem);
    }
    reportUnsimulated(section, key, entry.value() instanceof Scalar scalar ? scalar.text() : "");
    return false;
  }

  /** Returns whether the record has a key of the file; any other is reported, or refused. */
  private boolean keeps(Value section, Setting line) {
    String key = line.key();
    if (declared.ignores(key)) {
      reportUnsimulated(section, key, line.value());
      return false;
    }
    if (line.problem().isPresent()) {
      throw refusal(section, line, line.problem().get());
    }
    if (own.contains(key)) {
      return true;
    }
    if (classifier().isMistake(line)) {
      throw refusal(section, line, "unknown key" + classifier().advice(key));
    }
    Optional<String> embedded = classifier().settingInValue(line);
    if (embedded.isPresent()) {
      throw new InputException(
          place(line),
          section.path()
              + ": this value sets '"
              + embedded.get()
              + "', which cannot be read here; put each setting on a line of its own");
    }
    // What does not look like a key may be the rest of a secret whose line lost its backslash.
    String shown =
        FileKeyClassifier.looksLikeProperty(line) ? key : "line " + line.position().line();
    String kind = catalog.isPluginKey(key) ? " (a plugin's)" : " (unknown)";
    section.files().ifPresent(files -> files.ignore(section.path(), shown + kind));
    return false;
  }

  private void reportUnsimulated(Value section, String key, String value) {
    if (catalog.isDescriptive(key)) {
      section.files().ifPresent(files -> files.ignoreDescriptive(section.path(), key));
    } else if (catalog.confirmedBy(key, value).isEmpty()) {
      UnsimulatedKeys.report(section, key, declared);
    }
  }

  /** Returns what {@link PropertyKeyCatalog#confirmedBy} gives for the keys of a valid section. */
  List<String> confirmed(Value section) {
    Map<String, Setting> fromFile = new LinkedHashMap<>();
    translate(section).ifPresent(all -> all.settings().forEach(setting -> put(setting, fromFile)));
    Map<String, String> values = new LinkedHashMap<>();
    fromFile.forEach((key, line) -> values.put(key, line.value()));
    for (Entry entry : section.tree() instanceof Mapping yaml ? yaml.entries() : List.<Entry>of()) {
      if (entry.value() instanceof Scalar scalar && scalar.kind() != Kind.NOTHING) {
        values.put(entry.key(), scalar.text());
      } else {
        values.remove(entry.key());
      }
    }
    return values.entrySet().stream()
        .flatMap(line -> catalog.confirmedBy(line.getKey(), line.getValue()).stream())
        .toList();
  }

  private InputException refusal(Value section, Setting line, String problem) {
    String remedy =
        own.contains(line.key())
            ? "state " + line.key() + " beside 'file'"
            : "to skip the line, state \"" + line.key() + ": null\" beside 'file'";
    return new InputException(
        place(line), section.child(line.key()) + ": " + problem + " (" + remedy + ")");
  }

  private void report(
      Value section, Value file, TranslatedSettings translated, List<Setting> taken) {
    String format = translated.format();
    section
        .files()
        .ifPresent(files -> {
          if (format.isEmpty() && translated.settings().isEmpty()) {
            files.warn(file.path(), "the file has no settings");
            return;
          }
          String keys =
              taken.stream().map(PropertySectionReader::describe).collect(Collectors.joining(", "));
          files.report(
              section.path(),
              "from "
                  + Codecs.TEXT.read(file)
                  + (format.isEmpty() ? "" : " (" + format + ")")
                  + ": "
                  + (keys.isEmpty() ? "no simulated setting" : keys),
              translated.warnings());
          taken.stream()
              .flatMap(line -> translated.warningIfShared(line.key()).stream())
              .forEach(warning -> files.warnIfShared(section.path(), warning));
          for (String name : translated.ignored()) {
            if (catalog.isDescriptive(name)) {
              files.ignoreDescriptive(section.path(), name);
            } else {
              files.ignore(section.path(), name);
            }
          }
        });
  }

  private static String describe(Setting line) {
    boolean isPrintable =
        !SecretKeyDetector.isSecretText(line.key())
            && PRINTABLE_VALUE.matcher(line.value()).matches();
    return line.key()
        + (isPrintable ? "=" + line.value() : "")
        + (line.isDefault() ? " (its default)" : "");
  }

  private Entry entry(Setting line) {
    String text =
        Optional.ofNullable(declared.components().get(line.key()))
            .flatMap(setting -> catalog.syntaxInFile(RecordCodec.valueClass(setting)))
            .flatMap(syntax -> syntax.translate(line.value()))
            .orElse(line.value());
    return new Entry(line.key(), new Scalar(text, Kind.TEXT, place(line)), place(line));
  }

  private static Place place(Setting line) {
    return ParsedSettingsFile.place(line.position());
  }

  private FileKeyClassifier classifier() {
    return new FileKeyClassifier(own, declared, catalog);
  }

  /** Extends the schema of the record by the file. */
  ObjectNode addTo(ObjectNode record, Schemas schemas) {
    ObjectNode name = schemas.types(List.of("string"));
    ObjectNode properties = record.withObjectProperty("properties");
    properties.set(
        PropertySection.FILE,
        schemas.described(
            "A settings file, relative to the scenario; the other keys override it.", name));
    for (FileOption option : catalog.fileOptions()) {
      properties.set(option.key(), schemas.described(option.description(), name));
    }
    return schemas.anyOf(List.of(name, record));
  }
}
