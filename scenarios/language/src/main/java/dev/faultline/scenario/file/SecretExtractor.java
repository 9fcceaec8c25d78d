package dev.faultline.scenario.file;

import dev.faultline.scenario.PropertySectionFinder;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.SecretVariables;
import dev.faultline.scenario.form.RenamedScenarioKeys;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.SecretKeyDetector;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.YamlPath;
import dev.faultline.scenario.tree.YamlPrinter;
import dev.faultline.scenario.tree.YamlReader;
import dev.faultline.values.Inline;
import dev.faultline.values.RecordShape;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Moves the secrets that a run needs from overrides into {@link SecretVariables}, and leaves
 * references in their place. Only a protocol's text settings can be secrets, so {@code
 * passwordLength: 8} stays.
 */
public final class SecretExtractor {
  private final Supplier<Protocols> protocols;
  private final Set<String> warnings = new LinkedHashSet<>();
  private SecretVariables variables;
  private @Nullable List<Class<?>> configs;

  /** Creates an extractor; the protocols are asked for only if an override may have a secret. */
  public SecretExtractor(Supplier<Protocols> protocols, SecretVariables known) {
    this.protocols = protocols;
    this.variables = known;
  }

  /** Returns the known secrets and those that were extracted. */
  public SecretVariables variables() {
    return variables;
  }

  /** Returns a warning for each extracted secret, which names its variable. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /**
   * Returns the value of an override with references in place of its secrets.
   *
   * @throws ScenarioException if a secret is not YAML, because the error would quote it
   */
  public String extracted(String path, String value) {
    try {
      Optional<Tree> tree = YamlReader.option(path, value);
      if (tree.isEmpty()) {
        return value;
      }
      if (tree.get() instanceof Tree.Mapping && isSecret(path, "", false)) {
        throw new ScenarioException(path + ": expected text; put the value in single quotes");
      }
      Tree changed = extracted(path, tree.get(), false);
      if (changed.equals(tree.get())) {
        return value;
      }
      return changed instanceof Tree.Scalar reference
          ? reference.text()
          : YamlPrinter.inLine(changed);
    } catch (InputException notYaml) {
      if (isSecret(path, value, false)) {
        throw new ScenarioException(path + ": the value is not YAML; put it in single quotes");
      }
      return value; // the loader reports it
    }
  }

  /**
   * Returns the value of a setting that is a list of texts, with references in place of secrets.
   */
  public List<String> extracted(String path, List<String> texts) {
    Tree list = extracted(path, Tree.list(texts.stream().map(Tree::text).toList()), false);
    return ((Tree.Sequence) list)
        .items().stream().map(item -> ((Tree.Scalar) item).text()).toList();
  }

  private Tree extracted(String path, Tree tree, boolean followsSecretOption) {
    return switch (tree) {
      case Tree.Scalar scalar ->
          canBeSecret(scalar) && isSecret(path, scalar.text(), followsSecretOption)
              ? reference(path, scalar.text())
              : scalar;
      case Tree.Sequence list -> {
        List<Tree> items = new ArrayList<>();
        boolean follows = false;
        for (Tree item : list.items()) {
          items.add(extracted(path + "[" + items.size() + "]", item, follows));
          follows =
              item instanceof Tree.Scalar word && SecretKeyDetector.isSecretOption(word.text());
        }
        yield new Tree.Sequence(items, list.place());
      }
      case Tree.Mapping mapping ->
          new Tree.Mapping(
              mapping.entries().stream().map(entry -> extracted(path, entry)).toList(),
              mapping.place());
    };
  }

  private Tree.Entry extracted(String parent, Tree.Entry entry) {
    Tree value = extracted(parent + "." + entry.key(), entry.value(), false);
    return new Tree.Entry(entry.key(), value, entry.place());
  }

  private static boolean canBeSecret(Tree.Scalar scalar) {
    return (scalar.kind() == Tree.Kind.TEXT || scalar.kind() == Tree.Kind.NUMBER)
        && !scalar.text().isEmpty()
        && !SecretKeyDetector.isReference(scalar.text());
  }

  private Tree reference(String path, String value) {
    String name = variables.nameFor(path.replaceFirst("\\w+\\.\\w+\\.", ""), value);
    variables = variables.with(name, value);
    warnings.add(
        path
            + " is written as $"
            + name
            + "; set that environment variable to repeat or replay the run. The value is still stored if your code puts it into a message, fact, result or exception");
    return Tree.text("$" + name);
  }

  private boolean isSecret(String path, String text, boolean followsSecretOption) {
    boolean hasSecret = followsSecretOption || !SecretKeyDetector.valuesIn(text).isEmpty();
    List<String> steps = YamlPath.steps(path);
    if (steps.size() <= 2
        || !PropertySectionFinder.ROOTS.contains(steps.subList(0, 2))
        || !(hasSecret || steps.stream().anyMatch(SecretKeyDetector::isSecretText))) {
      return false;
    }
    return configs().stream()
        .flatMap(config -> textKeys(config, "", steps.subList(2, steps.size())))
        .anyMatch(key -> hasSecret || SecretKeyDetector.isSecretText(key));
  }

  /**
   * Returns the last key of a path in each reading by which it leads to a text. There can be
   * several, because the keys of maps may contain dots.
   */
  private static Stream<String> textKeys(Type type, String key, List<String> steps) {
    if (type instanceof ParameterizedType generic) {
      Type element = List.of(generic.getActualTypeArguments()).getLast();
      if (generic.getRawType() == SortedMap.class) {
        return IntStream.rangeClosed(1, steps.size())
            .boxed()
            .flatMap(length ->
                textKeys(
                    element,
                    String.join(".", steps.subList(0, length)),
                    steps.subList(length, steps.size())));
      }
      boolean isIndexed = !steps.isEmpty() && steps.getFirst().startsWith("[");
      return textKeys(element, key, isIndexed ? steps.subList(1, steps.size()) : steps);
    }
    if (type == String.class) {
      // A campaign has a list of values in place of one.
      return steps.stream().allMatch(step -> step.startsWith("["))
          ? Stream.of(key)
          : Stream.empty();
    }
    return type instanceof Class<?> section && section.isRecord()
        ? Stream.of(section.getRecordComponents()).flatMap(each -> textKeys(each, steps))
        : Stream.empty();
  }

  private static Stream<String> textKeys(RecordComponent component, List<String> steps) {
    if (component.isAnnotationPresent(Inline.class)) {
      return textKeys(component.getGenericType(), "", steps);
    }
    String key = RecordShape.key(component);
    RenamedScenarioKeys renamed = RenamedScenarioKeys.of(component.getDeclaringRecord());
    return IntStream.rangeClosed(1, steps.size())
        .filter(length -> renamed.current(String.join(".", steps.subList(0, length))).equals(key))
        .boxed()
        .flatMap(length ->
            textKeys(component.getGenericType(), key, steps.subList(length, steps.size())));
  }

  private List<Class<?>> configs() {
    if (configs == null) {
      Protocols all = protocols.get();
      configs =
          all.names().stream()
              .flatMap(name -> ScenarioLoader.configClass(all.guarded(name)).stream())
              .toList();
    }
    return configs;
  }
}
