package dev.faultline.scenario.file;

import dev.faultline.scenario.AvailableChecks;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.CheckSelection;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.RttScaledDefaults;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.ScenarioFileReader;
import dev.faultline.scenario.SkippedChecks;
import dev.faultline.scenario.form.RenamedScenarioKeys;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Overrides;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.WordListFormatter;
import dev.faultline.values.AcceptedConfigKeys;
import dev.faultline.values.DefinesWork;
import dev.faultline.values.RecordShape;
import dev.faultline.values.ServiceSetting;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The overrides that adapt a scenario to another protocol. They remove only the settings that the
 * new protocol rejects. A {@link ServiceSetting} setting, such as the steps of a saga, describes
 * the application: it is kept, or the new protocol is rejected.
 *
 * @param overrides remove those settings and keep the clients' service
 * @param dropped the paths of the user's settings that are removed
 * @param checks the user's checks, if the overrides remove them; the caller adds those that the new
 *     protocol can evaluate
 */
public record ProtocolSwitchOverrides(
    List<String> overrides, List<String> dropped, List<Check> checks) {
  private static final String PROTOCOL = "system.protocol=";
  private static final String CONFIG = "system.config";
  private static final String FLAW = "system.flaw";
  private static final String CHECKS = "checks";
  private static final String EXPECT = "expect";

  public ProtocolSwitchOverrides {
    overrides = List.copyOf(overrides);
    dropped = List.copyOf(dropped);
    checks = List.copyOf(checks);
  }

  /**
   * Returns the adapter for a variant of a scenario; it is empty if the protocol stays.
   *
   * @param original the scenario of the file with {@code settings} applied
   * @param variant the overrides that are applied last
   * @throws ScenarioException when the file or an override is invalid
   */
  public static ProtocolSwitchOverrides of(
      Path file,
      List<String> settings,
      Scenario original,
      List<String> variant,
      Protocols protocols) {
    Optional<String> other;
    Tree tree;
    try {
      tree = ScenarioLoader.tree(file.toString(), ScenarioFileReader.read(file));
      for (String setting : settings) {
        tree = ScenarioLoader.override(setting, tree, protocols);
      }
      for (String setting : variant) {
        tree = setting.startsWith(PROTOCOL) ? Overrides.apply(setting, tree) : tree;
      }
      other = protocol(tree, protocols);
    } catch (InputException e) {
      throw new ScenarioException(e);
    }
    if (other.isEmpty() || other.get().equals(original.system().protocol())) {
      return new ProtocolSwitchOverrides(List.of(), List.of(), List.of());
    }
    List<String> service = keepingService(original, other.get(), protocols);
    Function<List<String>, List<String>> removing =
        paths ->
            Stream.concat(service.stream(), paths.stream().map(path -> path + "=null")).toList();
    ScenarioLoader loader = new ScenarioLoader(protocols);
    Predicate<List<String>> loadsWithout =
        paths -> loads(loader, file, List.of(settings, removing.apply(paths), variant));
    List<String> removed =
        rejected(removable(original, tree, other.get(), protocols), loadsWithout);
    // An expected violation is a statement about the first protocol, unless it is about the flaw.
    if (!removed.contains(EXPECT)
        && (original.system().flaw().isEmpty() || removed.contains(FLAW))) {
      removed.add(EXPECT);
    }
    return new ProtocolSwitchOverrides(
        removing.apply(removed),
        removed.stream().filter(path -> isChosen(path, original, protocols)).toList(),
        removed.contains(CHECKS) && tree.at(List.of(CHECKS)).isPresent()
            ? chosenChecks(original, protocols)
            : List.of());
  }

  /**
   * Returns the overrides that keep a scenario's clients and their service, if another protocol
   * would default to another service.
   */
  public static List<String> keepingService(Scenario original, String other, Protocols protocols) {
    Optional<String> usual = protocols.guarded(other).services().stream().findFirst();
    return original
        .workload()
        .filter(load -> !usual.equals(Optional.of(load.service())))
        .map(load ->
            // A stored run states its clients, and refuses an override of them.
            original.isStored()
                ? List.of("workload.service=" + load.service())
                : List.of(
                    "workload.service=" + load.service(), "workload.clients=" + load.clients()))
        .orElse(List.of());
  }

  private static boolean loads(ScenarioLoader loader, Path file, List<List<String>> overrides) {
    try {
      loader.load(file, overrides.stream().flatMap(List::stream).toList());
      return true;
    } catch (ScenarioException rejected) {
      return false;
    }
  }

  /** Returns the paths of the settings that may belong to the first protocol alone. */
  private static List<String> removable(
      Scenario original, Tree tree, String other, Protocols protocols) {
    String first = original.system().protocol();
    List<String> changed = changedKeys(original, protocols);
    List<String> paths = new ArrayList<>();
    for (String spelling : configKeys(tree)) {
      String key = renamed(first, protocols).current(spelling);
      if (!sharedKeys(first, protocols).contains(key)
          || (!changed.contains(key) && !sharedKeys(other, protocols).contains(key))) {
        paths.add(CONFIG + "." + spelling);
      }
    }
    paths.addAll(List.of(FLAW, CHECKS, SkippedChecks.KEY, EXPECT));
    return paths;
  }

  /**
   * Returns the settings that must be removed. A setting may be valid only together with another,
   * as a long heartbeat with a long election timeout, so they are restored until none can be.
   */
  private static List<String> rejected(
      List<String> removable, Predicate<List<String>> loadsWithout) {
    if (loadsWithout.test(List.of())) {
      return new ArrayList<>();
    }
    List<String> removed = new ArrayList<>(removable);
    for (int before = removed.size() + 1; removed.size() < before; ) {
      before = removed.size();
      for (String path : List.copyOf(removed)) {
        if (loadsWithout.test(removed.stream().filter(each -> !each.equals(path)).toList())) {
          removed.remove(path);
        }
      }
    }
    return removed;
  }

  /** Returns whether the user chose a value for a setting of the system. */
  private static boolean isChosen(String path, Scenario original, Protocols protocols) {
    if (!path.startsWith(CONFIG + ".")) {
      return path.equals(FLAW) && original.system().flaw().isPresent();
    }
    String first = original.system().protocol();
    String key = renamed(first, protocols).current(path.substring(CONFIG.length() + 1));
    // A stored scenario lists every default, so only the differing values are the user's.
    return changedKeys(original, protocols).contains(key)
        || !(original.isStored() || sharedKeys(first, protocols).contains(key));
  }

  /** A stored scenario also lists its default checks, which are its protocol's own guarantees. */
  private static List<Check> chosenChecks(Scenario scenario, Protocols protocols) {
    if (!scenario.isStored()) {
      return CheckSelection.listed(scenario);
    }
    List<Check> defaults = AvailableChecks.of(scenario, protocols).usual();
    return scenario.checks().stream().filter(check -> !defaults.contains(check)).toList();
  }

  private static List<String> changedKeys(Scenario scenario, Protocols protocols) {
    Record config = scenario.system().config();
    RecordShape shape = RecordShape.of(config.getClass());
    return shape.differing(config, defaults(scenario.system().protocol(), protocols)).stream()
        .map(shape::key)
        .toList();
  }

  /** Returns the protocol that a scenario's tree names, if it is installed. */
  static Optional<String> protocol(Tree root, Protocols protocols) {
    return inSystem(root, "protocol")
        .map(name -> name.tree() instanceof Tree.Scalar scalar ? scalar.text() : "")
        .filter(protocols.names()::contains);
  }

  /**
   * Rejects settings of the replaced protocol that the new one lacks. The reader would report them
   * as unknown keys in the file, although the override is the cause.
   *
   * @param root the tree with all overrides applied
   * @throws InputException at the override that selects the new protocol
   */
  static void rejectLeftoverSettings(String earlier, Tree root, Protocols protocols) {
    Optional<String> present = protocol(root, protocols);
    if (present.isEmpty()) {
      return;
    }
    List<String> left = new ArrayList<>(configKeys(root));
    left.removeIf(key -> !hasKey(earlier, key, protocols) || hasKey(present.get(), key, protocols));
    if (!left.isEmpty()) {
      throw new InputException(
          inSystem(root, "protocol").orElseThrow().tree().place(),
          refusal(earlier, present.get(), left, protocols));
    }
  }

  private static String refusal(
      String earlier, String present, List<String> left, Protocols protocols) {
    List<String> shared =
        left.stream()
            .map(renamed(earlier, protocols)::current)
            .filter(sharedKeys(earlier, protocols)::contains)
            .toList();
    if (shared.isEmpty()) {
      return present
          + " has no setting "
          + WordListFormatter.either(left)
          + ", which the scenario sets for "
          + earlier
          + "; set "
          + CONFIG
          + (left.size() == 1 ? "." + left.getFirst() : "")
          + "=null to run without"
          + (left.stream().anyMatch(key -> definesWork(earlier, key, protocols))
              ? ", which is different work"
              : "");
    }
    List<String> able =
        protocols.names().stream()
            .filter(name -> sharedKeys(name, protocols).containsAll(shared))
            .toList();
    return present
        + " cannot run the scenario's own "
        + String.join(", ", shared)
        + ": it has only its built-in ones. Expected "
        + WordListFormatter.either(able)
        + ", or also set "
        + CONFIG
        + "=null to run the built-in ones, which is different work and cannot be compared";
  }

  private static Optional<Value> inSystem(Tree root, String key) {
    return new Value(root, "").get("system").flatMap(system -> system.get(key));
  }

  private static List<String> configKeys(Tree root) {
    return inSystem(root, "config").map(Value::tree).orElse(null) instanceof Tree.Mapping config
        ? config.entries().stream().map(Tree.Entry::key).toList()
        : List.of();
  }

  private static boolean hasKey(String protocol, String key, Protocols protocols) {
    return AcceptedConfigKeys.of(defaults(protocol, protocols).getClass())
        .accepts(renamed(protocol, protocols).current(key));
  }

  private static boolean definesWork(String protocol, String key, Protocols protocols) {
    return components(protocol, protocols)
        .filter(component -> component.isAnnotationPresent(DefinesWork.class))
        .map(RecordShape::key)
        .anyMatch(renamed(protocol, protocols).current(key)::equals);
  }

  private static RenamedScenarioKeys renamed(String protocol, Protocols protocols) {
    return RenamedScenarioKeys.of(defaults(protocol, protocols).getClass());
  }

  private static List<String> sharedKeys(String protocol, Protocols protocols) {
    return components(protocol, protocols)
        .filter(component -> component.isAnnotationPresent(ServiceSetting.class))
        .map(RecordShape::key)
        .toList();
  }

  private static Stream<RecordComponent> components(String protocol, Protocols protocols) {
    return RecordShape.of(defaults(protocol, protocols).getClass()).components().stream();
  }

  private static Record defaults(String protocol, Protocols protocols) {
    return RttScaledDefaults.defaults(protocols.guarded(protocol), Optional.empty());
  }
}
