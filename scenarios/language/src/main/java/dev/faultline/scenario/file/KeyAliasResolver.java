package dev.faultline.scenario.file;

import dev.faultline.scenario.PropertySectionFinder;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Overrides;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.scenario.tree.Tree.Kind;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.scenario.tree.Tree.Scalar;
import dev.faultline.scenario.tree.Tree.Sequence;
import dev.faultline.scenario.tree.YamlPrinter;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.TierNames;
import dev.faultline.values.AcceptedConfigKeys;
import dev.faultline.values.AcceptedConfigKeys.Spelling;
import dev.faultline.values.CommonConfigKey;
import dev.faultline.values.PropertySection;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Replaces the aliases of settings and tiers by their own keys, before a scenario is decoded. Each
 * value keeps its position, so errors point at what the user wrote.
 */
final class KeyAliasResolver {
  private static final List<String> NODES = List.of("system", "nodes");

  /** The moves that the scenario's aliases need, from each alias to its settings. */
  private final Map<List<String>, List<Target>> moves = new LinkedHashMap<>();

  /** The aliases that are names in a map, such as {@code replication.replication_factor}. */
  private final List<List<String>> inMaps = new ArrayList<>();

  private record Target(List<String> path, String unit) {}

  private KeyAliasResolver() {}

  /**
   * Returns a scenario without aliases. An override under one name replaces the file's value under
   * another.
   *
   * @throws InputException if two names of a setting have different values
   */
  static Value resolve(Value root, Protocols protocols) {
    Optional<Protocol<?>> protocol =
        ProtocolSwitchOverrides.protocol(root.tree(), protocols).map(protocols::guarded);
    if (protocol.isEmpty()) {
      return root;
    }
    Tree tree = root.tree();
    KeyAliasResolver aliases = of(protocol.get(), tree);
    for (Map.Entry<List<String>, List<Target>> move : aliases.moves.entrySet()) {
      Optional<Entry> stated = find(tree, move.getKey());
      if (stated.isPresent()) {
        tree = without(tree, move.getKey());
        if (isNumber(stated.get())) {
          aliases.checkNumber(tree, move.getKey(), stated.get());
        }
        for (Target target : move.getValue()) {
          tree = moved(tree, move.getKey(), stated.get(), target);
        }
      }
    }
    return new Value(tree, root.path(), root.files());
  }

  /** Refuses a number that would be ignored, or whose unit would depend on the protocol. */
  private void checkNumber(Tree rest, List<String> alias, Entry stated) {
    if (CommonConfigKey.needsUnit(alias.getLast())) {
      Codecs.DURATION.read(new Value(stated.value(), dotted(alias)));
    }
    if (inMaps.contains(alias)
        && entries(rest, alias.subList(0, alias.size() - 1)).stream()
            .anyMatch(KeyAliasResolver::isNumber)) {
      throw new InputException(
          stated.place(),
          dotted(alias)
              + ": cannot be combined with other counts in this mapping; give each name its own count instead");
    }
  }

  /** Includes a number in quotes, which the keys of Kafka and Hadoop accept. */
  private static boolean isNumber(Entry entry) {
    return entry.value() instanceof Scalar scalar
        && (scalar.kind() == Kind.NUMBER || scalar.text().strip().matches("[0-9]*\\.?[0-9]+"));
  }

  /** Writes the file's {@code nodes: 3} as a mapping, in which an override can set a tier. */
  static Tree withNodesByTier(Tree root, Protocol<?> protocol) {
    return find(root, NODES)
        .filter(nodes -> isNumber(nodes) && !Overrides.isOverride(nodes))
        .map(nodes -> {
          Entry count = new Entry(protocol.tiers().getFirst().name(), nodes.value(), nodes.place());
          Tree tiers = new Mapping(List.of(count), nodes.value().place());
          return with(root, NODES, new Entry(nodes.key(), tiers, nodes.place()));
        })
        .orElse(root);
  }

  /** Returns the paths of all other names of a setting, which a removal has to remove too. */
  static List<String> otherNames(String path, Tree root, Protocol<?> protocol) {
    Map<List<String>, List<Target>> moves = of(protocol, root).moves;
    List<List<String>> settings = new ArrayList<>();
    moves.forEach((alias, targets) ->
        targets.stream()
            .map(Target::path)
            .filter(setting -> dotted(alias).equals(path) || dotted(setting).equals(path))
            .forEach(settings::add));
    Stream<List<String>> aliases =
        moves.entrySet().stream()
            .filter(move -> move.getValue().stream().map(Target::path).anyMatch(settings::contains))
            .map(Map.Entry::getKey);
    return Stream.concat(settings.stream(), aliases)
        .filter(name -> find(root, name).isPresent())
        .map(KeyAliasResolver::dotted)
        .toList();
  }

  private static KeyAliasResolver of(Protocol<?> protocol, Tree root) {
    KeyAliasResolver aliases = new KeyAliasResolver();
    TierNames.of(protocol)
        .forEach((name, tier) -> {
          if (!name.equals(tier.name())) {
            aliases.add(
                append(NODES, List.of(name)), new Target(append(NODES, List.of(tier.name())), ""));
          }
        });
    ScenarioLoader.configClass(protocol)
        .ifPresent(config ->
            PropertySectionFinder.ROOTS.forEach(path -> aliases.addSection(root, path, config)));
    return aliases;
  }

  private void add(List<String> alias, Target target) {
    moves.computeIfAbsent(alias, first -> new ArrayList<>()).add(target);
  }

  /** Adds the aliases of a section, and of the sections in it that the scenario states. */
  private void addSection(Tree root, List<String> path, Class<?> type) {
    AcceptedConfigKeys declared = AcceptedConfigKeys.of(type);
    for (Spelling spelling : declared.aliases()) {
      List<String> steps = declared.steps(spelling.setting());
      List<String> alias = aliasPath(path, spelling.alias(), declared);
      if (!steps.isEmpty() && !alias.isEmpty()) {
        add(alias, new Target(append(path, steps), spelling.unit()));
        if (alias.size() > path.size() + 1) {
          inMaps.add(alias);
        }
      }
    }
    for (Entry entry : entries(root, path)) {
      List<String> inner = append(path, List.of(entry.key()));
      declared
          .recordAt(entry.key())
          .ifPresent(record -> {
            if (Map.class.isAssignableFrom(
                Objects.requireNonNull(declared.components().get(entry.key())).getType())) {
              entries(root, inner)
                  .forEach(named -> addSection(root, append(inner, List.of(named.key())), record));
            } else {
              addSection(root, inner, record);
            }
          });
    }
  }

  /** An alias outside the configuration applies to neither an upgrade nor a campaign. */
  private static List<String> aliasPath(
      List<String> section, String alias, AcceptedConfigKeys declared) {
    if (alias.startsWith(AcceptedConfigKeys.TOP)) {
      return section.equals(PropertySectionFinder.ROOTS.getFirst())
          ? List.of(alias.substring(1).split("\\."))
          : List.of();
    }
    List<String> steps = List.of(alias.split("\\.", 2));
    return append(
        section, declared.components().containsKey(steps.getFirst()) ? steps : List.of(alias));
  }

  private static Tree moved(Tree root, List<String> alias, Entry stated, Target target) {
    Tree value = withUnit(stated.value(), target.unit());
    Optional<Entry> other = find(root, target.path());
    if (other.isPresent() && Overrides.isOverride(other.get()) == Overrides.isOverride(stated)) {
      if (!YamlPrinter.inLine(other.get().value()).equals(YamlPrinter.inLine(value))) {
        throw new InputException(
            stated.place(),
            dotted(alias)
                + ": this key is an alias of "
                + dotted(target.path())
                + ", which is already set to "
                + YamlPrinter.inLine(other.get().value())
                + "; keep only one of them");
      }
      return root;
    }
    return other.filter(Overrides::isOverride).isPresent()
        ? root
        : with(root, target.path(), new Entry(target.path().getLast(), value, stated.place()));
  }

  private static Tree withUnit(Tree value, String unit) {
    return switch (value) {
      case Scalar number when number.kind() == Kind.NUMBER && !unit.isEmpty() ->
          new Scalar(number.text() + unit, Kind.TEXT, number.place());
      case Sequence list ->
          new Sequence(
              list.items().stream().map(item -> withUnit(item, unit)).toList(), list.place());
      default -> value;
    };
  }

  private static Optional<Entry> find(Tree tree, List<String> path) {
    Optional<Entry> first =
        tree instanceof Mapping mapping ? mapping.find(path.getFirst()) : Optional.empty();
    return path.size() == 1 ? first : first.flatMap(entry -> find(entry.value(), rest(path)));
  }

  private static List<Entry> entries(Tree root, List<String> path) {
    return find(root, path).map(Entry::value).orElse(null) instanceof Mapping mapping
        ? mapping.entries()
        : List.of();
  }

  private static Tree without(Tree tree, List<String> path) {
    List<Entry> entries = new ArrayList<>();
    for (Entry entry : ((Mapping) tree).entries()) {
      if (!entry.key().equals(path.getFirst())) {
        entries.add(entry);
      } else if (path.size() > 1) {
        entries.add(new Entry(entry.key(), without(entry.value(), rest(path)), entry.place()));
      }
    }
    return new Mapping(entries, tree.place());
  }

  private static Tree with(Tree section, List<String> path, Entry leaf) {
    List<Entry> entries = new ArrayList<>(entriesOf(section, leaf));
    String key = path.getFirst();
    Entry old =
        entries.stream()
            .filter(entry -> entry.key().equals(key))
            .findFirst()
            .orElseGet(() -> new Entry(key, new Mapping(List.of(), leaf.place()), leaf.place()));
    entries.remove(old);
    entries.add(
        path.size() == 1 ? leaf : new Entry(key, with(old.value(), rest(path), leaf), old.place()));
    return new Mapping(entries, section.place());
  }

  /** A section may also be written as {@code true}, or as the name of its properties file. */
  private static List<Entry> entriesOf(Tree section, Entry leaf) {
    return switch (section) {
      case Mapping mapping -> mapping.entries();
      case Scalar file when file.kind() == Kind.TEXT ->
          List.of(new Entry(PropertySection.FILE, file, file.place()));
      case Scalar on when on.kind() == Kind.BOOLEAN && Boolean.parseBoolean(on.text()) -> List.of();
      default ->
          throw new InputException(
              section.place(),
              "expected a mapping of settings to which "
                  + leaf.key()
                  + " can be added, got "
                  + section.description());
    };
  }

  private static List<String> rest(List<String> path) {
    return path.subList(1, path.size());
  }

  private static List<String> append(List<String> path, List<String> more) {
    return Stream.concat(path.stream(), more.stream()).toList();
  }

  private static String dotted(List<String> path) {
    return String.join(".", path);
  }
}
