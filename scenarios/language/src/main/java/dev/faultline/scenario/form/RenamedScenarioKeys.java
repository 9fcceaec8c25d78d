package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.simulation.Misfit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * Aliases of scenario keys. A renamed key is documented and written under its current name, and
 * read under either name. Record components keep the former name, because it is released API and
 * keys random draws. Messages use the current name.
 *
 * @param currentByFormer the current name of each renamed key
 */
public record RenamedScenarioKeys(SortedMap<String, String> currentByFormer) {
  private static final RenamedScenarioKeys NONE = new RenamedScenarioKeys(new TreeMap<>());
  private static final Pattern KEY = Pattern.compile("[^.\\[\\]]+");
  private static final Map<String, String> ORDERS =
      Map.of("patience", "timeout", "opening", "initialBalance", "sticks", "undoFails");

  /** Former to current keys, by class or package below {@code dev.faultline}; never a user's. */
  private static final Map<String, Map<String, String>> TABLE =
      Map.ofEntries(
          Map.entry("scenario.Scenario", Map.of("chance", "randomness")),
          Map.entry("scenario.Check", Map.of("level", "gauge")),
          Map.entry("protocols.paxos", Map.of("patience", "timeout")),
          Map.entry(
              "protocols.consensus",
              Map.of("patience", "timeout", "groupPatience", "groupTimeout")),
          Map.entry("protocols.twophase", ORDERS),
          Map.entry(
              "protocols.threephase", Map.of("patience", "timeout", "silence", "failureTimeout")),
          Map.entry("protocols.primarybackup", Map.of("silence", "failureTimeout")),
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
    for (; name.contains("."); name = name.substring(0, name.lastIndexOf('.'))) {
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

  /** Returns the name that code uses for a key that is given under either name. */
  public String former(String key) {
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

  /** Returns a path such as {@code steps[0].sticks} with the documented name of each key. */
  public String currentPath(String path) {
    return KEY.matcher(path).replaceAll(key -> Matcher.quoteReplacement(current(key.group())));
  }

  /** Like {@link Misfit#sentence}, with the documented name of the setting. */
  public String sentence(Misfit misfit) {
    return new Misfit(currentPath(misfit.setting()), misfit.problem(), misfit.refused()).sentence();
  }

  /**
   * Returns a mapping whose own keys have their current names; any other value is unchanged.
   *
   * @throws InputException when a key is given under both names
   */
  public Value normalize(Value value) {
    if (currentByFormer.isEmpty() || !(value.tree() instanceof Mapping mapping)) {
      return value;
    }
    List<Entry> entries = new ArrayList<>();
    for (Entry entry : mapping.entries()) {
      String key = current(entry.key());
      if (entries.stream().anyMatch(earlier -> earlier.key().equals(key))) {
        throw new InputException(
            entry.place(),
            value.child(key)
                + ": given twice, also under its former name "
                + former(key)
                + "; keep only "
                + key);
      }
      entries.add(new Entry(key, entry.value(), entry.place()));
    }
    return new Value(new Mapping(entries, mapping.place()), value.path(), value.files());
  }

  /** Makes the schema of an object accept each former name in place of the current one. */
  public ObjectNode addTo(ObjectNode schema) {
    currentByFormer.forEach((former, current) -> {
      if (schema.path("properties").get(current) instanceof ObjectNode property) {
        // Editors that are based on the JSON language server of VS Code read these two keywords.
        ObjectNode alias = property.deepCopy().put("doNotSuggest", true);
        alias.put("deprecationMessage", "The former name of " + current + ".");
        schema.withObjectProperty("properties").set(former, alias);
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
}
