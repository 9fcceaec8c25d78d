package dev.faultline.scenario;

import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.SecretKeyDetector;
import dev.faultline.scenario.tree.Tree;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The values of secrets that runs need, by the names of their environment variables. A scenario in
 * memory has the values; files and commands have references such as {@code
 * $FAULTLINE_SECRET_PASSWORD}. The loader resolves references, and the writer restores them.
 */
public final class SecretVariables {
  public static final SecretVariables NONE = new SecretVariables(Map.of());

  /** Replacing shorter values would make logs and messages unreadable. */
  private static final int MIN_REDACTED_LENGTH = 4;

  private final SortedMap<String, String> values;

  /** Matches the values in free text, the longest first; empty if there is none to find. */
  private final Optional<Pattern> inText;

  private SecretVariables(Map<String, String> values) {
    this.values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    String alternatives =
        values.values().stream()
            .flatMap(value ->
                Stream.concat(Stream.of(value), SecretKeyDetector.valuesIn(value).stream()))
            .filter(value -> value.length() >= MIN_REDACTED_LENGTH)
            .sorted(Comparator.comparingInt(String::length).reversed())
            .map(Pattern::quote)
            .collect(Collectors.joining("|"));
    this.inText = Optional.of(alternatives).filter(all -> !all.isEmpty()).map(Pattern::compile);
  }

  /** Selects the secrets among environment variables. An empty one counts as not set. */
  public static SecretVariables in(Map<String, String> environment) {
    Map<String, String> values = new TreeMap<>(environment);
    values
        .entrySet()
        .removeIf(each ->
            !SecretKeyDetector.isReference("$" + each.getKey()) || each.getValue().isEmpty());
    return new SecretVariables(values);
  }

  /** Returns the environment variables that pass the secrets to another JVM. */
  public Map<String, String> environment() {
    return values;
  }

  /** Returns a variable for a setting's value: one that has this value, or else a free one. */
  public String nameFor(String setting, String value) {
    String stem =
        SecretKeyDetector.VARIABLE_PREFIX
            + setting.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]+", "_").replaceAll("_$", "");
    String name = stem;
    for (int i = 2; values.containsKey(name); i++) {
      name = stem + "_" + i;
    }
    return nameOf(value).orElse(name);
  }

  public SecretVariables with(String name, String value) {
    Map<String, String> more = new TreeMap<>(values);
    more.put(name, value);
    return new SecretVariables(more);
  }

  /** Replaces the values in free text, such as a line of a log. */
  public String redacted(String text) {
    return inText
        .map(pattern -> pattern.matcher(text).replaceAll(SecretKeyDetector.HIDDEN))
        .orElse(text);
  }

  /**
   * Replaces the references in a scenario by their values.
   *
   * @throws InputException at a reference whose variable is not set
   */
  public Tree resolved(Tree scenario) {
    return inSettings(scenario, List.of(), this::resolvedValue);
  }

  /** Replaces the values in a scenario by references. */
  public Tree.Mapping withReferences(Tree.Mapping scenario) {
    return values.isEmpty()
        ? scenario
        : (Tree.Mapping) inSettings(scenario, List.of(), this::reference);
  }

  private Tree.Scalar resolvedValue(Tree.Scalar scalar) {
    if (!SecretKeyDetector.isReference(scalar.text())) {
      return scalar;
    }
    String name = scalar.text().substring(1);
    String value = values.get(name);
    if (value == null) {
      throw new InputException(
          scalar.place(),
          "this value is a secret and was not stored; set the environment variable "
              + name
              + " to it");
    }
    return new Tree.Scalar(value, Tree.Kind.TEXT, scalar.place());
  }

  private Tree.Scalar reference(Tree.Scalar scalar) {
    return nameOf(scalar.text()).map(name -> Tree.text("$" + name)).orElse(scalar);
  }

  private Optional<String> nameOf(String value) {
    return values.keySet().stream().filter(name -> value.equals(values.get(name))).findFirst();
  }

  /** Changes the texts in the sections that hold a protocol's settings. */
  private static Tree inSettings(Tree tree, List<String> path, UnaryOperator<Tree.Scalar> change) {
    boolean isInside = PropertySectionFinder.ROOTS.contains(path);
    if (!isInside && path.size() == 2) {
      return tree;
    }
    return switch (tree) {
      case Tree.Scalar scalar ->
          isInside && scalar.kind() == Tree.Kind.TEXT ? change.apply(scalar) : scalar;
      case Tree.Sequence list when isInside ->
          new Tree.Sequence(
              list.items().stream().map(item -> inSettings(item, path, change)).toList(),
              list.place());
      case Tree.Sequence list -> list;
      case Tree.Mapping mapping ->
          new Tree.Mapping(
              mapping.entries().stream()
                  .map(entry -> {
                    List<String> inner =
                        isInside
                            ? path
                            : Stream.concat(path.stream(), Stream.of(entry.key())).toList();
                    return new Tree.Entry(
                        entry.key(), inSettings(entry.value(), inner, change), entry.place());
                  })
                  .toList(),
              mapping.place());
    };
  }
}
