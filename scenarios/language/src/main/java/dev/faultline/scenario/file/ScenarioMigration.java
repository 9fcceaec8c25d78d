package dev.faultline.scenario.file;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Place;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.scenario.tree.YamlReader;
import dev.faultline.simulation.Protocol;
import dev.faultline.values.Semantics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Adds to an older scenario file the defaults of the version that wrote it, wherever a key can
 * state them. Every other correction applies to an older file as it does to a new one.
 */
final class ScenarioMigration {
  private static final String ORIGIN = "the default of an earlier 'semantics'";

  /**
   * A default that a later version has changed.
   *
   * @param changedIn the first version that does not have this default
   * @param owner the name of the protocol or the service that had this default
   * @param section the path of a section that the file must have; empty for the whole file
   * @param key the path of the setting inside that section
   */
  private record FormerDefault(
      Semantics changedIn, String owner, String section, String key, String value) {}

  private static final List<FormerDefault> OF_PROTOCOLS =
      List.of(
          new FormerDefault(Semantics.V8, "balancer", "", "network.tcp", "false"),
          new FormerDefault(Semantics.V8, "saga", "system", "config.attemptTimeout", "0s"),
          new FormerDefault(Semantics.V7, "quorum-store", "system", "config.driver", "false"),
          new FormerDefault(Semantics.V7, "services", "system", "config.ingress.via", "kube-proxy"),
          new FormerDefault(Semantics.V7, "mqtt", "system", "config.publishQueue", "unlimited"),
          new FormerDefault(
              Semantics.V7, "mqtt", "system", "config.mosquitto.max_queued_messages", "0"),
          new FormerDefault(
              Semantics.V6, "quorum-store", "system", "config.class", "SimpleStrategy"),
          new FormerDefault(
              Semantics.V4, "balancer", "system.config.health.check", "fixedRate", "true"));

  private static final List<FormerDefault> OF_SERVICES =
      List.of(
          new FormerDefault(Semantics.V8, "decision", "workload", "keys", "{ count: 16 }"),
          new FormerDefault(Semantics.V7, "quorum-kv", "workload", "timeout", "1s"),
          new FormerDefault(Semantics.V7, "records", "workload", "timeout", "1s"),
          new FormerDefault(Semantics.V6, "files", "workload", "timeout", "1s"),
          new FormerDefault(
              Semantics.V2, "orders", "workload", "mix", "{ order: 98%, resume: 2% }"));

  private ScenarioMigration() {}

  /** Returns the scenario with the former defaults of the settings that it omits. */
  static Value apply(Value root, String fileName, Protocols protocols) {
    Semantics version =
        root.get("semantics")
            .map(ScenarioGrammar.SEMANTICS::read)
            .orElseGet(() -> defaultVersion(root, fileName));
    Optional<Protocol<?>> protocol =
        ProtocolSwitchOverrides.protocol(root.tree(), protocols).map(protocols::guarded);
    if (version == Semantics.CURRENT || protocol.isEmpty()) {
      return root;
    }
    Optional<String> service =
        root.tree()
            .at(List.of("workload", "service"))
            .map(stated -> stated instanceof Tree.Scalar name ? name.text() : "")
            .or(() -> protocol.get().services().stream().findFirst());
    List<FormerDefault> defaults =
        Stream.concat(
                OF_PROTOCOLS.stream().filter(each -> each.owner().equals(protocol.get().name())),
                OF_SERVICES.stream().filter(each -> service.equals(Optional.of(each.owner()))))
            .filter(each -> version.compareTo(each.changedIn()) < 0)
            .toList();
    Tree tree = root.tree();
    for (FormerDefault each : defaults) {
      if (tree.at(steps(each.section())).isPresent()) {
        Tree value = YamlReader.file(ORIGIN, each.value()).orElseThrow();
        tree = withDefault(tree, steps(each.section() + "." + each.key()), value);
      }
    }
    return new Value(tree, root.path(), root.files());
  }

  /** Returns whether the migration has added a value, which the user therefore has not chosen. */
  static boolean hasAdded(Tree value) {
    return value.place().origin().equals(ORIGIN);
  }

  /** Returns the version of a file without {@code semantics}, a key that release 0.1.0 lacked. */
  static Semantics defaultVersion(Value root, String fileName) {
    return isStored(root, fileName) ? Semantics.V1 : Semantics.CURRENT;
  }

  /**
   * Like {@link Scenario#isStored}, but before the scenario is decoded. It also recognizes the file
   * of a run that hung: that is named {@code scenario.yaml} and lists every default.
   */
  static boolean isStored(Value root, String fileName) {
    Predicate<String> has = key -> root.get(key).isPresent();
    return has.test("recorded")
        || has.test("found")
        || (fileName.equals("scenario")
            && Stream.of(
                    "name",
                    "about",
                    "seed",
                    "network",
                    "disk",
                    "clocks",
                    "expect",
                    "recovery",
                    "bounds")
                .allMatch(has));
  }

  private static List<String> steps(String path) {
    return Stream.of(path.split("\\.", -1)).filter(step -> !step.isEmpty()).toList();
  }

  /** A section that is {@code true} has its defaults, and one that is {@code false} stays off. */
  private static Tree withDefault(Tree section, List<String> path, Tree value) {
    boolean isEnabled = section instanceof Tree.Scalar scalar && scalar.text().equals("true");
    if (path.isEmpty() || !(isEnabled || section instanceof Mapping)) {
      return section;
    }
    List<Entry> entries =
        new ArrayList<>(section instanceof Mapping mapping ? mapping.entries() : List.of());
    String key = path.getFirst();
    List<String> rest = path.subList(1, path.size());
    if (entries.stream().noneMatch(entry -> entry.key().equals(key))) {
      Place added = value.place();
      entries.add(new Entry(key, rest.isEmpty() ? value : new Mapping(List.of(), added), added));
    }
    entries.replaceAll(entry ->
        entry.key().equals(key)
            ? new Entry(key, withDefault(entry.value(), rest, value), entry.place())
            : entry);
    return new Mapping(entries, section.place());
  }
}
