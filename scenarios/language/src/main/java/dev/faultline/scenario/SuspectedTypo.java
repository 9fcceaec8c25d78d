package dev.faultline.scenario;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.scenario.tree.SpellingSuggester;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.YamlPath;
import dev.faultline.values.RecordShape;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A key that an override adds only to set something inside it, and that resembles a key beside it.
 * The reader rejects a misspelled setting, but accepts any name that users choose, as of a service.
 *
 * @param path the steps up to and including the key
 * @param hint names the similar key
 */
record SuspectedTypo(List<String> path, String hint) {

  private static final List<String> CONFIG = List.of("system", "config");

  /** Looks for such a key in a valid override, given the tree that it was applied to. */
  static Optional<SuspectedTypo> in(String override, Tree before) {
    List<String> steps = YamlPath.steps(override.substring(0, override.indexOf('=')));
    Tree tree = before;
    for (int i = 0; i < steps.size() - 1 && tree instanceof Tree.Mapping mapping; i++) {
      Optional<Tree.Entry> entry = mapping.find(steps.get(i));
      if (entry.isEmpty()) {
        String hint =
            SpellingSuggester.hint(
                steps.get(i), mapping.entries().stream().map(Tree.Entry::key).toList());
        return hint.isEmpty() || hasKey(before, steps.get(i), i)
            ? Optional.empty()
            : Optional.of(new SuspectedTypo(steps.subList(0, i + 1), hint));
      }
      tree = entry.get().value();
    }
    return Optional.empty();
  }

  /** A name that is declared at an outer level, as the callee of an edge is, is no typo. */
  private static boolean hasKey(Tree tree, String key, int levels) {
    return levels > 0
        && tree instanceof Tree.Mapping mapping
        && mapping.entries().stream()
            .anyMatch(entry -> entry.key().equals(key) || hasKey(entry.value(), key, levels - 1));
  }

  /** Returns whether the key is a name in the protocol's configuration, rather than a setting. */
  boolean isName(Scenario scenario) {
    if (path.size() <= CONFIG.size() || !path.subList(0, CONFIG.size()).equals(CONFIG)) {
      return false;
    }
    Object owner = scenario.system().config();
    for (String key : path.subList(CONFIG.size(), path.size() - 1)) {
      owner = child(owner, key);
    }
    return owner instanceof Map<?, ?> names
        && names.keySet().stream().anyMatch(path.getLast()::equals);
  }

  private static @Nullable Object child(@Nullable Object owner, String key) {
    if (owner instanceof Record record) {
      RecordShape shape = RecordShape.of(record.getClass());
      for (int i = 0; i < shape.size(); i++) {
        if (shape.key(i).equals(key)) {
          Object value = shape.read(record, i);
          return value instanceof Optional<?> optional ? optional.orElse(null) : value;
        }
      }
    }
    return owner instanceof Map<?, ?> map
        ? map.entrySet().stream()
            .filter(entry -> key.equals(entry.getKey()))
            .<Object>map(Map.Entry::getValue)
            .findFirst()
            .orElse(null)
        : null;
  }

  Diagnostic diagnostic() {
    String key = String.join(".", path);
    return CommonDiagnostics.OVERRIDE
        .of(key + " is not in the scenario, so the override adds it" + hint)
        .withSubject(key);
  }
}
