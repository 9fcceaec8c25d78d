package dev.faultline.comparison;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.YamlPath;
import dev.faultline.scenario.tree.YamlReader;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the values with which a sweep runs the scenarios of a comparison, under more seeds. */
public final class ComparisonAsSweep {
  /** A sweep runs every combination of the values, also those that nobody asked for. */
  private static final int MAX_POINTS = 8;

  private final Protocols protocols;
  private final ScenarioWriter writer;

  public ComparisonAsSweep(Protocols protocols) {
    this.protocols = protocols;
    this.writer = new ScenarioWriter(protocols);
  }

  /**
   * Returns the arguments of {@code --vary}; none if no sweep includes all compared scenarios, as
   * when a variant's protocol rejects a setting of the first.
   *
   * @param compared the scenario of the file, and then those of the variants
   */
  public List<String> variations(
      Path file, List<String> settings, List<String> variants, List<Scenario> compared) {
    List<String> variations = candidates(variants, compared.getFirst());
    if (variations.isEmpty()) {
      return variations;
    }
    ScenarioLoader loader = new ScenarioLoader(protocols);
    List<List<String>> points = List.of(settings);
    try {
      for (String variation : variations) {
        String path = variation.substring(0, variation.indexOf('=') + 1);
        List<String> values = List.of(variation.substring(path.length()).split(",", -1));
        points =
            points.stream()
                .flatMap(point -> values.stream().map(value -> append(point, path + value)))
                .toList();
        if (points.size() > MAX_POINTS) {
          return List.of();
        }
      }
      List<String> swept = points.stream().map(point -> text(loader.load(file, point))).toList();
      boolean areDistinct = swept.stream().distinct().count() == swept.size();
      return areDistinct && compared.stream().map(this::text).allMatch(swept::contains)
          ? variations
          : List.of();
    } catch (ScenarioException rejected) {
      return List.of();
    }
  }

  private static List<String> append(List<String> list, String last) {
    return Stream.concat(list.stream(), Stream.of(last)).toList();
  }

  private String text(Scenario scenario) {
    return writer.printWithSecrets(scenario.withSeed(0));
  }

  /** Lists, for each setting of a variant, its value in the first scenario and in the variants. */
  private List<String> candidates(List<String> variants, Scenario first) {
    Optional<Tree> stated = YamlReader.file(first.name(), writer.print(first, Optional.empty()));
    Map<String, Set<String>> values = new LinkedHashMap<>();
    for (String variant : variants) {
      for (String setting : ComparedScenarios.settingsOf(variant)) {
        String path = setting.substring(0, setting.indexOf('='));
        Set<String> ofPath = values.computeIfAbsent(path, unused -> new LinkedHashSet<>());
        ofPath.add(stated.flatMap(tree -> scalar(tree, YamlPath.steps(path))).orElse("null"));
        ofPath.add(setting.substring(path.length() + 1));
      }
    }
    return values.entrySet().stream()
        .map(each -> each.getKey() + "=" + String.join(",", each.getValue()))
        .toList();
  }

  /** A key may have dots, as Kafka's do. */
  private static Optional<String> scalar(Tree tree, List<String> steps) {
    if (steps.isEmpty()) {
      return tree instanceof Tree.Scalar scalar ? Optional.of(scalar.text()) : Optional.empty();
    }
    return IntStream.rangeClosed(1, steps.size())
        .boxed()
        .flatMap(length ->
            tree
                .at(List.of(String.join(".", steps.subList(0, length))))
                .flatMap(inner -> scalar(inner, steps.subList(length, steps.size())))
                .stream())
        .findFirst();
  }
}
