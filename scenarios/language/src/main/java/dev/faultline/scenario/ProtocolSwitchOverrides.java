package dev.faultline.scenario;

import dev.faultline.scenario.form.RenamedScenarioKeys;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.form.WordListFormatter;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Overrides;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.values.AcceptedConfigKeys;
import dev.faultline.values.DefinesWork;
import dev.faultline.values.RecordShape;
import dev.faultline.values.Shared;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The overrides that adapt a scenario to another protocol. Protocol-specific settings are removed.
 * A {@link Shared} setting, such as the steps of a saga, describes the application: it is kept, or
 * the new protocol is rejected.
 *
 * @param overrides remove the old protocol's settings and keep the clients' service
 * @param dropped the paths of the user's settings that are removed
 * @param checks the user's checks, which the overrides remove; the caller adds those that the new
 *     protocol can evaluate
 */
public record ProtocolSwitchOverrides(
    List<String> overrides, List<String> dropped, List<Check> checks) {
  private static final String PROTOCOL = "system.protocol=";
  private static final String CONFIG = "system.config";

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
    return between(original, tree, other.get(), variant, protocols);
  }

  private static ProtocolSwitchOverrides between(
      Scenario original, Tree tree, String other, List<String> variant, Protocols protocols) {
    List<String> overrides =
        new ArrayList<>(List.of("system.flaw=null", "checks=null", "expect=null"));
    if (original.workload().isPresent()) {
      // Otherwise the service would default to the other protocol's first. Keep the clients too.
      overrides.add("workload.service=" + original.workload().get().service());
      overrides.add("workload.clients=" + original.workload().get().clients());
    }
    List<String> dropped = new ArrayList<>();
    String first = original.system().protocol();
    List<String> changed = changedKeys(original, protocols);
    RenamedScenarioKeys renamed = renamed(first, protocols);
    for (String spelling : configKeys(tree)) {
      String key = renamed.former(spelling);
      String path = CONFIG + "." + spelling;
      if (!sharedKeys(first, protocols).contains(key)) {
        overrides.add(path + "=null");
        // A stored scenario lists every default, so only the differing values are the user's.
        boolean chosen = !original.isStored() || changed.contains(key);
        String alias = CONFIG + "." + renamed.alias(spelling).orElse(spelling);
        if (chosen && !sets(variant, path) && !sets(variant, alias) && !sets(variant, CONFIG)) {
          dropped.add(path);
        }
      } else if (!changed.contains(key) && !sharedKeys(other, protocols).contains(key)) {
        overrides.add(path + "=null");
      }
    }
    if (original.system().flaw().isPresent() && !sets(variant, "system.flaw")) {
      dropped.add("system.flaw");
    }
    boolean inherits = new Value(tree, "").get("checks").isPresent() && !sets(variant, "checks");
    return new ProtocolSwitchOverrides(
        overrides, dropped, inherits ? chosenChecks(original, protocols) : List.of());
  }

  /** A stored scenario also lists its default checks, which are its protocol's own guarantees. */
  private static List<Check> chosenChecks(Scenario scenario, Protocols protocols) {
    if (!scenario.isStored()) {
      return scenario.checks();
    }
    SystemSection system = scenario.system();
    List<Check> defaults =
        AvailableChecks.of(system.protocol(), protocols.deploy(system), protocols.service(scenario))
            .usual();
    return scenario.checks().stream().filter(check -> !defaults.contains(check)).toList();
  }

  private static boolean sets(List<String> overrides, String path) {
    return overrides.stream().anyMatch(override -> override.startsWith(path + "="));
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
    RenamedScenarioKeys renamed = renamed(earlier, protocols);
    List<String> shared =
        left.stream()
            .map(renamed::former)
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
        + String.join(", ", shared.stream().map(renamed::current).toList())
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
        .accepts(renamed(protocol, protocols).former(key));
  }

  private static boolean definesWork(String protocol, String key, Protocols protocols) {
    return components(protocol, protocols)
        .filter(component -> component.isAnnotationPresent(DefinesWork.class))
        .map(RecordShape::key)
        .anyMatch(renamed(protocol, protocols).former(key)::equals);
  }

  private static RenamedScenarioKeys renamed(String protocol, Protocols protocols) {
    return RenamedScenarioKeys.of(defaults(protocol, protocols).getClass());
  }

  private static List<String> sharedKeys(String protocol, Protocols protocols) {
    return components(protocol, protocols)
        .filter(component -> component.isAnnotationPresent(Shared.class))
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
