package dev.faultline.scenario.file;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Invariant;
import dev.faultline.fault.FaultKind;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.AvailableChecks;
import dev.faultline.scenario.ConfigContracts;
import dev.faultline.scenario.GuardedRandomizableConfig;
import dev.faultline.scenario.LanguageExtensions;
import dev.faultline.scenario.PreparedRunBuilder;
import dev.faultline.scenario.RttScaledDefaults;
import dev.faultline.scenario.ThresholdCheckRegistry;
import dev.faultline.scenario.Vocabulary;
import dev.faultline.scenario.fault.FaultDescriptors;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.YamlPrinter;
import dev.faultline.service.Service;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.values.About;
import dev.faultline.values.AcceptedConfigKeys;
import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import dev.faultline.values.Varied;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lists the faults, checks and settings that scenarios can use, with their descriptions. */
public final class Glossary {
  private static final int DEFAULT_SERVERS = 5;
  private static final int DRAWN_CONFIGS = 8;

  private Glossary() {}

  /** Returns the description of each fault kind, by key. */
  public static SequencedMap<String, String> faults() {
    SequencedMap<String, String> faults = new LinkedHashMap<>();
    for (FaultKind kind : FaultKind.ofEffects()) {
      faults.put(kind.word(), FaultDescriptors.of(kind).about());
    }
    return faults;
  }

  /** Returns the description of each check that applies to any protocol, by key. */
  public static SequencedMap<String, String> checks() {
    SequencedMap<String, String> checks = new LinkedHashMap<>();
    checks.put(
        AvailableChecks.LINEARIZABLE, "One copy of the service explains what all clients saw.");
    checks.putAll(ThresholdCheckRegistry.codecs(List.of(), Vocabulary.ANY).abouts());
    LanguageExtensions.BUILT_IN.describeGates(checks);
    return checks;
  }

  /**
   * A setting of a protocol.
   *
   * @param name its path under {@code system.config}
   * @param usual its default in YAML, if it has one
   * @param about its description
   */
  public record Setting(String name, Optional<String> usual, String about) {}

  /** Returns the description of each setting, keyed by its name and its default in parentheses. */
  public static <C extends Record> SequencedMap<String, String> settings(Protocol<C> protocol) {
    SequencedMap<String, String> settings = new LinkedHashMap<>();
    for (Setting setting : configuration(protocol)) {
      String usual = setting.usual().map(value -> " (" + value + ")").orElse("");
      settings.put(setting.name() + usual, setting.about());
    }
    return settings;
  }

  /** Returns the settings of a protocol under {@code system.config}. */
  public static <C extends Record> List<Setting> configuration(Protocol<C> protocol) {
    return configuration(RttScaledDefaults.defaults(protocol, Optional.empty()));
  }

  /** Returns the settings of a configuration record, whose values are taken as the defaults. */
  public static List<Setting> configuration(Record defaults) {
    return configuration("", defaults, new TreeMap<>());
  }

  /**
   * Lists the settings of a configuration record. Each nested section is followed by its own keys,
   * with the defaults that apply when the section is enabled.
   *
   * @param aliases collects the other names of each path
   */
  private static List<Setting> configuration(
      String prefix, Record defaults, Map<String, List<String>> aliases) {
    for (AcceptedConfigKeys.Spelling spelling :
        AcceptedConfigKeys.of(defaults.getClass()).aliases()) {
      String alias = spelling.alias();
      aliases
          .computeIfAbsent(prefix + spelling.setting(), first -> new ArrayList<>())
          .add(alias.startsWith(AcceptedConfigKeys.TOP) ? alias.substring(1) : prefix + alias);
    }
    Tree.Mapping written = (Tree.Mapping) codecs().record(defaults).write(defaults);
    RecordShape shape = RecordShape.of(defaults.getClass());
    List<RecordComponent> components = shape.components();
    List<Setting> settings = new ArrayList<>();
    for (int i = 0; i < shape.size(); i++) {
      String key = shape.key(i);
      String name = prefix + key;
      About about = components.get(i).getAnnotation(About.class);
      Optional<Record> section = shape.section(defaults, i);
      Optional<String> usual =
          written
              .find(key)
              .map(entry -> section.isPresent() ? "{}" : YamlPrinter.inLine(entry.value()));
      String others = String.join(", ", aliases.getOrDefault(name, List.of()));
      String text =
          (about == null ? "" : about.value()) + (others.isEmpty() ? "" : " Also: " + others + ".");
      settings.add(new Setting(name, usual, text));
      shape
          .sectionDefaults(i)
          .ifPresent(
              own -> settings.addAll(configuration(name + ".", section.orElse(own), aliases)));
    }
    return settings;
  }

  private static Codecs codecs() {
    return new Codecs(Path.of(""), new ScenarioNodes(List.of(), List.of()));
  }

  /**
   * Returns the names of a protocol's invariants: those of its default configuration, then those
   * that changing any one setting enables.
   */
  public static <C extends Record> List<String> rules(Protocol<C> protocol) {
    return List.copyOf(invariants(protocol).keySet());
  }

  /** Returns why each of the {@linkplain #rules invariants} of a protocol matters, by name. */
  public static <C extends Record> SequencedMap<String, String> invariants(Protocol<C> protocol) {
    List<NodeId> servers = new ServerTiersCodec(protocol).sized(DEFAULT_SERVERS);
    C usual = RttScaledDefaults.defaults(protocol, Optional.empty());
    SequencedMap<String, String> reasons = new LinkedHashMap<>();
    invariants(protocol, usual, servers).forEach(each -> reasons.put(each.name(), each.reason()));
    Stream.concat(variants(usual, servers).stream(), drawn(usual, servers))
        .flatMap(config -> invariantsIfPossible(protocol, config, servers).stream())
        .filter(each -> each.name().startsWith(protocol.name() + "/"))
        .forEach(each -> reasons.putIfAbsent(each.name(), each.reason()));
    return reasons;
  }

  /**
   * Returns the consistency models that a protocol guarantees for a service and is checked against:
   * under the key {@code ""} by default, then for each single setting that changes them, such as
   * {@code mode: asynchronous}.
   */
  public static <C extends Record> SequencedMap<String, List<ConsistencyModel>> guarantees(
      Protocol<C> protocol, Service service) {
    List<NodeId> servers = new ServerTiersCodec(protocol).sized(DEFAULT_SERVERS);
    C usual = RttScaledDefaults.defaults(protocol, Optional.empty());
    List<ConsistencyModel> byDefault =
        guaranteesIfPossible(protocol, usual, servers, service).orElse(List.of());
    SequencedMap<String, List<ConsistencyModel>> guarantees = new LinkedHashMap<>();
    guarantees.put("", byDefault);
    for (Record variant : variants(usual, servers)) {
      guaranteesIfPossible(protocol, variant, servers, service)
          .filter(models -> !models.equals(byDefault))
          .ifPresent(models -> guarantees.put(difference(usual, variant), models));
    }
    return guarantees;
  }

  private static <C extends Record> Optional<List<ConsistencyModel>> guaranteesIfPossible(
      Protocol<C> protocol, Record config, List<NodeId> servers, Service service) {
    try {
      Deployment<?> system =
          protocol.deploy(PreparedRunBuilder.config(protocol, config), servers, Optional.empty());
      return Optional.of(
          AvailableChecks.of(protocol.name(), system, Optional.of(service)).guaranteed());
    } catch (IllegalArgumentException refused) {
      return Optional.empty();
    }
  }

  private static String difference(Record usual, Record variant) {
    List<Setting> changed = configuration(variant);
    changed.removeAll(configuration(usual));
    return changed.stream()
        .map(setting -> setting.name() + ": " + setting.usual().orElse(""))
        .collect(Collectors.joining(", "));
  }

  /** Returns some configurations of a campaign, for the invariants that need several settings. */
  private static Stream<Record> drawn(Record config, List<NodeId> servers) {
    return GuardedRandomizableConfig.of(config).stream()
        .flatMap(generator ->
            IntStream.range(0, DRAWN_CONFIGS)
                .mapToObj(seed -> generator.draw(servers, SeededRandom.of("glossary", seed))));
  }

  /** Returns the configurations that differ from this one in a single setting. */
  private static List<Record> variants(Record config, List<NodeId> servers) {
    RecordShape shape = RecordShape.of(config.getClass());
    List<Record> variants = new ArrayList<>();
    for (int i = 0; i < shape.size(); i++) {
      for (Object value : alternatives(shape, config, i, servers)) {
        shape.with(config, i, value).ifPresent(variant -> variants.add((Record) variant));
      }
    }
    return variants;
  }

  /**
   * Returns the values to try for one setting in order to discover more invariants: enum constants,
   * the opposite boolean, 1 for a count that is 0, or the variants of a section.
   */
  private static List<?> alternatives(
      RecordShape shape, Record config, int setting, List<NodeId> servers) {
    Object value = shape.read(config, setting);
    if (value instanceof Optional<?>
        && shape.sectionDefaults(setting).orElse(null) instanceof Varied section) {
      return ConfigContracts.variants(section, servers).stream().map(Optional::of).toList();
    }
    return switch (value) {
      case Enum<?> mode -> List.of((Object[]) mode.getDeclaringClass().getEnumConstants());
      case Boolean on -> List.of(!on);
      case Long count when count == 0 -> List.of(1L);
      case Varied varied -> ConfigContracts.variants(varied, servers);
      case null, default -> List.of();
    };
  }

  private static <C extends Record> List<Invariant> invariantsIfPossible(
      Protocol<C> protocol, Record config, List<NodeId> servers) {
    try {
      return invariants(protocol, PreparedRunBuilder.config(protocol, config), servers);
    } catch (IllegalArgumentException refused) {
      return List.of();
    }
  }

  private static <C extends Record> List<Invariant> invariants(
      Protocol<C> protocol, C config, List<NodeId> servers) {
    return protocol.deploy(config, servers, Optional.empty()).invariants();
  }
}
