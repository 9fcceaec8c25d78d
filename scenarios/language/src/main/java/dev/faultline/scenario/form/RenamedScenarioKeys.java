package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.scenario.tree.Tree.Sequence;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The former names of scenario keys. The loader replaces them by the current names, which are the
 * only ones in a loaded scenario and in written files.
 *
 * @param currentByFormer the current name of each renamed key
 */
public record RenamedScenarioKeys(SortedMap<String, String> currentByFormer) {
  private static final RenamedScenarioKeys NONE = new RenamedScenarioKeys(new TreeMap<>());
  private static final Set<String> SECTIONS_WITH_FORMER_KEYS = Set.of("checks", "system", "fuzz");
  private static final Set<String> CONFIG_KEYS = Set.of("config", "upgrade");
  private static final Map<String, String> ORDERS =
      Map.of("patience", "timeout", "opening", "initialBalance", "sticks", "undoFails");

  /** Former to current keys, by class or package below {@code dev.faultline}; never a user's. */
  private static final Map<String, Map<String, String>> TABLE =
      Map.ofEntries(
          Map.entry("scenario.Scenario", Map.of("chance", "randomness")),
          Map.entry("protocols.paxos", Map.of("patience", "timeout")),
          Map.entry(
              "protocols.consensus",
              Map.of("patience", "timeout", "groupPatience", "groupTimeout")),
          Map.entry("protocols.twophase", ORDERS),
          Map.entry(
              "protocols.threephase", Map.of("patience", "timeout", "silence", "failureTimeout")),
          Map.entry("protocols.primarybackup", Map.of("silence", "failureTimeout")),
          Map.entry("scenario.Check", Map.of("level", "gauge")),
          Map.entry("protocols.business.Step", Map.of("sticks", "undoFails")),
          Map.entry("protocols.saga", ORDERS),
          Map.entry("protocols.choreography", ORDERS),
          Map.entry("protocols.tcc", ORDERS));

  public RenamedScenarioKeys {
    currentByFormer = Collections.unmodifiableSortedMap(new TreeMap<>(currentByFormer));
  }

  /** Returns the renamed keys of a record, or of the protocol that a class belongs to. */
  public static RenamedScenarioKeys of(Class<?> type) {
    String prefix = "dev.faultline.";
    String name =
        type.getName().startsWith(prefix) ? type.getName().substring(prefix.length()) : "";
    return named(name);
  }

  private static RenamedScenarioKeys named(String type) {
    for (String name = type; name.contains("."); name = name.substring(0, name.lastIndexOf('.'))) {
      Map<String, String> renamed = TABLE.get(name);
      if (renamed != null) {
        return new RenamedScenarioKeys(new TreeMap<>(renamed));
      }
    }
    return NONE;
  }

  /** Returns the documented name of a key that is given under either name. */
  public String current(String key) {
    return currentByFormer.getOrDefault(key, key);
  }

  private String former(String key) {
    return currentByFormer.keySet().stream()
        .filter(former -> current(former).equals(key))
        .findFirst()
        .orElse(key);
  }

  /** Returns the other name of a key, if it has two. */
  public Optional<String> alias(String key) {
    return Optional.of(currentByFormer.getOrDefault(key, former(key)))
        .filter(other -> !other.equals(key));
  }

  /**
   * Returns a scenario in which every key has its current name.
   *
   * @param config the class of the protocol's configuration; empty if the protocol is unknown
   * @throws InputException when a key is given under both names
   */
  public static Tree translate(Tree scenario, Optional<Class<?>> config) {
    return translate(new Value(scenario, ""), List.of(), config);
  }

  /** Returns the former names of the keys in the mapping at a path. */
  public static RenamedScenarioKeys at(List<String> path, Optional<Class<?>> config) {
    return switch (path.isEmpty() ? "" : path.getFirst()) {
      case "" -> named("scenario.Scenario");
      case "checks" -> path.size() == 2 ? named("scenario.Check") : NONE;
      case "system", "fuzz" ->
          path.size() > 1 && CONFIG_KEYS.contains(path.get(1))
              ? config.map(RenamedScenarioKeys::of).orElse(NONE)
              : NONE;
      default -> NONE;
    };
  }

  private static Tree translate(Value value, List<String> path, Optional<Class<?>> config) {
    // The other sections have no former keys, and those of a recording are large.
    if (!path.isEmpty() && !SECTIONS_WITH_FORMER_KEYS.contains(path.getFirst())) {
      return value.tree();
    }
    if (value.tree() instanceof Sequence list) {
      List<Tree> items = new ArrayList<>();
      for (Tree item : list.items()) {
        String index = "[" + items.size() + "]";
        items.add(translate(new Value(item, value.path() + index), child(path, index), config));
      }
      return new Sequence(items, list.place());
    }
    if (!(value.tree() instanceof Mapping mapping)) {
      return value.tree();
    }
    RenamedScenarioKeys renamed = at(path, config);
    List<Entry> entries = new ArrayList<>();
    for (Entry entry : mapping.entries()) {
      String key = renamed.current(entry.key());
      if (renamed.alias(key).isPresent()
          && entries.stream().anyMatch(earlier -> earlier.key().equals(key))) {
        throw new InputException(
            entry.place(),
            value.child(key)
                + ": given twice, also under its former name "
                + renamed.former(key)
                + "; keep only "
                + key);
      }
      Tree inner = translate(new Value(entry.value(), value.child(key)), child(path, key), config);
      entries.add(new Entry(key, inner, entry.place()));
    }
    return new Mapping(entries, mapping.place());
  }

  /** Makes the schema of an object accept each former name in place of the current one. */
  public ObjectNode addTo(ObjectNode schema) {
    currentByFormer.forEach((former, current) -> {
      if (schema.path("properties").get(current) instanceof ObjectNode property) {
        // Editors accept a key that matches a pattern, but do not suggest it.
        schema
            .withObjectProperty("patternProperties")
            .set(
                "^" + former + "$",
                property.deepCopy().put("description", "The former name of " + current + "."));
        schema
            .withObjectProperty("dependencies")
            .putObject(former)
            .putObject("not")
            .putArray("required")
            .add(current);
      }
    });
    return schema;
  }

  private static List<String> child(List<String> path, String step) {
    return Stream.concat(path.stream(), Stream.of(step)).toList();
  }
}
