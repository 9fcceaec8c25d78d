package dev.faultline.scenario.file;

import dev.faultline.scenario.form.RecordCodec;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.scenario.tree.Tree.Scalar;
import dev.faultline.scenario.tree.Tree.Sequence;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds the protocol settings that a scenario states explicitly. */
final class ExplicitSettingsFinder {
  private ExplicitSettingsFinder() {}

  /** Returns the path of each value in a configuration, such as {@code steps[1].undo}. */
  static List<String> in(Tree config) {
    return List.copyOf(values(config).keySet());
  }

  /**
   * Returns the paths of the values that the user chose. In a file that lists every key, as
   * Faultline writes it, those are the values that differ from the defaults.
   */
  static <C extends Record> List<String> chosenIn(
      Tree config, C read, C defaults, RecordCodec<C> codec) {
    Tree usual = codec.write(defaults);
    if (!sections(config).containsAll(sections(usual))) {
      return in(config);
    }
    Map<String, String> chosen =
        values(ConfigDefaultsStripper.differences((Mapping) codec.write(read), read, defaults));
    chosen.entrySet().removeAll(values(usual).entrySet());
    return List.copyOf(chosen.keySet());
  }

  private static List<String> sections(Tree tree) {
    return tree instanceof Mapping mapping
        ? mapping.entries().stream().map(Entry::key).toList()
        : List.of();
  }

  private static Map<String, String> values(Tree config) {
    Map<String, String> values = new LinkedHashMap<>();
    if (config instanceof Mapping mapping) {
      mapping.entries().forEach(entry -> collect(entry.key(), entry.value(), values));
    }
    return values;
  }

  private static void collect(String path, Tree tree, Map<String, String> to) {
    if (ScenarioMigration.hasAdded(tree)) {
      return;
    }
    switch (tree) {
      case Scalar scalar -> to.put(path, scalar.text());
      case Mapping mapping when !mapping.entries().isEmpty() ->
          mapping.entries().forEach(entry -> collect(path + "." + entry.key(), entry.value(), to));
      case Sequence list when !list.items().isEmpty() -> {
        for (int i = 0; i < list.items().size(); i++) {
          collect(path + "[" + i + "]", list.items().get(i), to);
        }
      }
      default -> to.put(path, "");
    }
  }
}
