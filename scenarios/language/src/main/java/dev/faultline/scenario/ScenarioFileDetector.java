package dev.faultline.scenario;

import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.KubernetesManifestDetector;
import dev.faultline.scenario.tree.SpellingSuggester;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.YamlReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Tells a broken scenario from a YAML file that was written for another purpose. */
public final class ScenarioFileDetector {
  /** Leaves out the keys that many other files have too, such as {@code name}. */
  private static final Set<String> KEYS =
      Set.of(
          "system",
          "protocol",
          "workload",
          "operations",
          "faults",
          "checks",
          "expect",
          "duration",
          "fuzz",
          "recorded",
          "found");

  /** The template of a Helm chart is not YAML before it is expanded. */
  private static final Pattern MANIFEST = Pattern.compile("(?m)^apiVersion:");

  private ScenarioFileDetector() {}

  /**
   * Returns whether a file is clearly no scenario. An empty or unreadable one may be a damaged
   * scenario, and so is not.
   */
  public static boolean isForeign(Path file) {
    String text = "";
    try {
      text = ScenarioFileReader.read(file);
      List<Tree> documents = YamlReader.documents(file.toString(), text);
      return documents.stream().anyMatch(document -> !(document instanceof Tree.Scalar))
          && documents.stream().noneMatch(ScenarioFileDetector::resemblesScenario);
    } catch (InputException e) {
      return MANIFEST.matcher(text).find();
    }
  }

  private static boolean resemblesScenario(Tree document) {
    return switch (document) {
      case Tree.Scalar scalar -> false;
      case Tree.Sequence list ->
          list.items().stream().anyMatch(ScenarioFileDetector::resemblesScenario);
      case Tree.Mapping mapping ->
          !KubernetesManifestDetector.isOne(mapping)
              && mapping.entries().stream().anyMatch(ScenarioFileDetector::isOfScenario);
    };
  }

  /** The key may also be a misspelled {@code system}, or enclose the whole scenario. */
  private static boolean isOfScenario(Tree.Entry entry) {
    return KEYS.contains(entry.key())
        || SpellingSuggester.nearest(entry.key(), List.of("system")).isPresent()
        || entry.value().at(List.of("system", "protocol")).isPresent();
  }
}
