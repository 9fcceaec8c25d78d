package dev.faultline.scenario.file;

import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioFileReader;
import dev.faultline.scenario.form.RenamedScenarioKeys;
import dev.faultline.scenario.tree.Tree;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Top-level sections that a scenario takes from another file. They are read as if it stated them,
 * so names of zones, tiers and services mean its own servers.
 */
public record ForeignSections(Path file, List<String> keys) {
  public ForeignSections {
    keys = List.copyOf(keys);
  }

  /** Replaces the sections in a scenario's tree, and removes those that the other file lacks. */
  Tree replaceIn(Tree scenario) {
    Tree other = ScenarioLoader.tree(file.toString(), ScenarioFileReader.read(file));
    if (!(scenario instanceof Tree.Mapping own && other instanceof Tree.Mapping foreign)) {
      return scenario;
    }
    return new Tree.Mapping(
        Stream.concat(
                own.entries().stream().filter(entry -> !includes(entry)),
                foreign.entries().stream().filter(this::includes))
            .toList(),
        own.place());
  }

  private boolean includes(Tree.Entry section) {
    return keys.contains(RenamedScenarioKeys.of(Scenario.class).current(section.key()));
  }
}
