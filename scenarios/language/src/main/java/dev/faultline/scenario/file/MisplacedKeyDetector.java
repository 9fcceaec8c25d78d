package dev.faultline.scenario.file;

import dev.faultline.scenario.LanguageExtensions;
import dev.faultline.scenario.MeasureSection;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.PropertySectionFinder;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.RttScaledDefaults;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.WorkloadSection;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.RecordCodec;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.KubernetesManifestDetector;
import dev.faultline.scenario.tree.SpellingSuggester;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.WordListFormatter;
import dev.faultline.values.AcceptedConfigKeys;
import dev.faultline.values.CommonConfigKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Detects a key that was written in the wrong section, and reports where it belongs. */
final class MisplacedKeyDetector {
  private static final String CONFIG = "system.config.";

  /** Limits the search of nested sections, because a section can contain its own type. */
  private static final int MAX_DEPTH = 4;

  /** Stands in a path prefix for a name that the user chooses, such as that of a service. */
  private static final String ANY_NAME = "NAME.";

  /** The keys of each section, by path prefix. */
  private final SequencedMap<String, List<String>> sections = new LinkedHashMap<>();

  private final Map<String, RecordCodec<?>> records = new TreeMap<>();

  private final Optional<String> protocol;
  private final Protocols protocols;

  private MisplacedKeyDetector(Optional<String> protocol, Protocols protocols, Codecs codecs) {
    this.protocol = protocol;
    this.protocols = protocols;
    LanguageExtensions language = protocols.language();
    RecordCodec<Scenario> top = codecs.record(Scenario.class);
    add("", top, MAX_DEPTH);
    sections.put("", Stream.concat(top.names().stream(), language.sectionKeys().stream()).toList());
    sections.put("system.", SystemCodec.KNOWN);
    protocol
        .map(name -> RttScaledDefaults.defaults(protocols.guarded(name), Optional.empty()))
        .ifPresent(own -> add(CONFIG, codecs.record(own.getClass()), 0));
    sections.put("workload.", codecs.record(WorkloadSection.class).names());
    sections.put("network.", codecs.record(NetworkSection.class).names());
    sections.put("measure.", codecs.record(MeasureSection.class).names());
  }

  private void add(String section, RecordCodec<?> codec, int depth) {
    sections.put(section, codec.names());
    records.put(section, codec);
    if (depth < MAX_DEPTH) {
      for (String key : codec.names()) {
        String prefix = section + key + ".";
        codec.nested(key).ifPresent(inner -> add(prefix, inner, depth + 1));
        codec.named(key).ifPresent(inner -> add(prefix + ANY_NAME, inner, depth + 1));
      }
    }
  }

  /** Throws an {@link InputException} at the first misplaced key. */
  static void refuse(Value root, Protocols protocols, Codecs codecs) {
    if (KubernetesManifestDetector.isOne(root.tree())) {
      throw root.error("expected a scenario, got a manifest; " + KubernetesManifestDetector.ADVICE);
    }
    MisplacedKeyDetector keys =
        new MisplacedKeyDetector(
            ProtocolSwitchOverrides.protocol(root.tree(), protocols), protocols, codecs);
    keys.check("", "", root.tree());
    for (List<String> path : PropertySectionFinder.ROOTS) {
      root.get(path.getFirst())
          .flatMap(section -> section.get(path.getLast()))
          .ifPresent(keys::checkSettings);
    }
  }

  /** Checks a mapping; {@code path} is its {@code section} with the user's names filled in. */
  private void check(String section, String path, Tree tree) {
    if (!(tree instanceof Tree.Mapping mapping)) {
      return;
    }
    List<String> known = sections.get(section);
    for (Tree.Entry entry : mapping.entries()) {
      String key = entry.key();
      if (sections.containsKey(section + ANY_NAME)) {
        check(section + ANY_NAME, path + key + ".", entry.value());
      } else if (known != null && known.contains(current(section, key))) {
        check(section + key + ".", path + key + ".", entry.value());
      } else if (known != null && !hasHint(section, key)) {
        advice(section, entry, known)
            .map(advice -> advice.replace(" " + section, " " + path))
            .ifPresent(advice -> {
              throw new InputException(entry.place(), path + key + ": unknown key" + advice);
            });
      }
    }
  }

  /** Checks the settings of any of the sections that have them for keys of other protocols. */
  private void checkSettings(Value settings) {
    RecordCodec<?> config = records.get(CONFIG);
    if (config == null || !(settings.tree() instanceof Tree.Mapping mapping)) {
      return;
    }
    for (Tree.Entry entry : mapping.entries()) {
      String key = entry.key();
      // Cassandra's replication is a map, but elsewhere the word is the factor itself.
      boolean isNumberForMap =
          config.names().contains(key)
              && Map.class.isAssignableFrom(config.valueClass(key))
              && entry.value() instanceof Tree.Scalar scalar
              && scalar.kind() == Tree.Kind.NUMBER;
      if (isNumberForMap) {
        commonKey(CONFIG, key)
            .ifPresent(common -> {
              throw new InputException(
                  entry.place(),
                  settings.child(key)
                      + ": expected a mapping; for a single number write "
                      + common);
            });
      } else if (!has(CONFIG, key) && !hasHint(CONFIG, key)) {
        protocol
            .flatMap(name -> new OtherProtocolKeyHints(name, protocols).equivalent(entry))
            .map(pointer -> "; " + pointer)
            .or(() ->
                CommonConfigKey.meantBy(key)
                    .flatMap(common -> advice(CONFIG, entry, config.names())))
            .map(advice -> advice.replace(" " + CONFIG, " " + settings.path() + "."))
            .ifPresent(advice -> {
              throw new InputException(
                  entry.place(), settings.child(key) + ": unknown key" + advice);
            });
      }
    }
  }

  /** Returns the common key that a word stands for, if a section has it. */
  private Optional<String> commonKey(String section, String word) {
    return CommonConfigKey.meantBy(word)
        .map(CommonConfigKey::key)
        .filter(common -> has(section, common));
  }

  private boolean hasHint(String section, String key) {
    RecordCodec<?> codec = records.get(section);
    return codec != null
        && (codec.isPropertySection()
            || codec.hint(key).isPresent()
            || codec.declared().ignores(key));
  }

  private String current(String section, String key) {
    RecordCodec<?> codec = records.get(section);
    return codec == null ? key : codec.renamed().current(key);
  }

  private Optional<String> advice(String section, Tree.Entry entry, List<String> known) {
    String key = entry.key();
    RecordCodec<?> codec = records.get(section);
    List<String> others = codec == null ? List.of() : codec.declared().otherKeys();
    String hint =
        SpellingSuggester.hint(key, Stream.concat(known.stream(), others.stream()).toList());
    Optional<OtherProtocolKeyHints> elsewhere =
        protocol
            .filter(name -> section.equals(CONFIG))
            .map(name -> new OtherProtocolKeyHints(name, protocols));
    List<String> locations =
        sections.entrySet().stream()
            .filter(other -> mayBeConfused(other.getKey(), section) && has(other.getKey(), key))
            .map(other ->
                other.getKey().isEmpty()
                    ? "the top level"
                    : other.getKey() + current(other.getKey(), key))
            .toList();
    if (!locations.isEmpty()) {
      return Optional.of(" here, it belongs at " + WordListFormatter.either(locations) + hint);
    }
    Optional<String> equivalent =
        elsewhere
            .flatMap(keys -> keys.equivalent(entry))
            .or(() -> commonKey(section, key).map(common -> "it is called " + common));
    if (equivalent.isPresent() || !section.startsWith(CONFIG)) {
      return equivalent.map(pointer -> "; " + pointer);
    }
    boolean isTypo = SpellingSuggester.isWithin(AcceptedConfigKeys.MAX_TYPO_EDITS, key, known);
    Optional<String> lacking =
        elsewhere.filter(keys -> !isTypo).flatMap(keys -> keys.withoutEquivalent(key));
    if (lacking.isPresent()) {
      return Optional.of("; " + lacking.get());
    }
    Optional<String> nested = hint.isEmpty() ? nestedHint(section, key) : Optional.empty();
    return elsewhere
        .flatMap(keys -> keys.owners(key))
        .map(owners ->
            "; "
                + owners
                + nested.orElse(
                    hint.isEmpty() ? "; expected " + WordListFormatter.either(known) : hint))
        .or(() -> nested);
  }

  private boolean has(String section, String key) {
    RecordCodec<?> codec = records.get(section);
    return sections.getOrDefault(section, List.of()).contains(current(section, key))
        || (codec != null
            && (codec.declared().isAlias(key)
                || (codec.isPropertySection() && codec.declared().ignores(key))));
  }

  /** Other systems have longer names for the same setting, such as outlier_detection. */
  private Optional<String> nestedHint(String section, String key) {
    return Stream.concat(Stream.of(key), Stream.of(key.split("[_-]")))
        .map(word -> similarNestedKeys(section, word))
        .filter(near -> !near.isEmpty())
        .findFirst()
        .map(near -> "; did you mean " + WordListFormatter.either(near) + "?");
  }

  /**
   * Returns whether a key that the user wrote in {@code section} could have been meant for {@code
   * other}. For a nested configuration section, only its ancestors and descendants qualify.
   */
  private static boolean mayBeConfused(String other, String section) {
    return other.startsWith(section)
        || (isNested(section)
            ? other.startsWith(CONFIG) && section.startsWith(other)
            : !isNested(other));
  }

  private static boolean isNested(String section) {
    return section.startsWith(CONFIG) && !section.equals(CONFIG);
  }

  /** Returns the paths of the key that is spelled most like a word, in the nested sections. */
  private List<String> similarNestedKeys(String section, String word) {
    List<Map.Entry<String, List<String>>> inner =
        sections.entrySet().stream()
            .filter(other -> other.getKey().startsWith(section) && !other.getKey().equals(section))
            .toList();
    return SpellingSuggester.nearest(
            word, inner.stream().flatMap(other -> other.getValue().stream()).toList())
        .stream()
        .flatMap(near ->
            inner.stream()
                .filter(other -> other.getValue().contains(near))
                .map(other -> other.getKey() + near))
        .toList();
  }
}
