package dev.faultline.scenario.tree;

import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.scenario.tree.Tree.Kind;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.scenario.tree.Tree.Scalar;
import dev.faultline.scenario.tree.Tree.Sequence;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.PropertySection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Applies command-line overrides to a tree: {@code network.loss=2%}, {@code faults[0].at=5s}. The
 * value is YAML; {@code null} removes the setting. Missing keys are added, missing list entries are
 * not. Setting a key inside a section that is {@code true} or {@code false} enables the section.
 */
public final class Overrides {
  private static final String OPTION = "--set ";

  /** The column that marks an {@linkplain #isImplied implied} mapping. Messages do not show it. */
  private static final int IMPLIED = -1;

  private final Place place;
  private final List<String> steps;
  private final boolean isProperty;
  private final Tree value;
  private final Function<List<String>, Optional<String>> aliases;

  /**
   * What an override sets.
   *
   * @param steps the keys and indices of its path
   * @param isProperty whether the last step is a key of a {@link PropertySection}
   */
  public record Target(List<String> steps, boolean isProperty) {
    public Target {
      steps = List.copyOf(steps);
    }

    public static Target plain(List<String> steps) {
      return new Target(steps, false);
    }
  }

  private Overrides(
      Place place, Target target, Tree value, Function<List<String>, Optional<String>> aliases) {
    this.place = place;
    this.steps = target.steps();
    this.isProperty = target.isProperty();
    this.value = value;
    this.aliases = aliases;
  }

  /**
   * Applies an override of the form {@code path=value}.
   *
   * @throws InputException when the override is malformed, or its path is invalid
   */
  public static Tree apply(String override, Tree tree) {
    return apply(override, tree, path -> Optional.empty());
  }

  /**
   * Applies an override whose path may use an alias of a key in the tree.
   *
   * @param aliases returns the other name of the last key of a path, if it has one
   */
  public static Tree apply(
      String override, Tree tree, Function<List<String>, Optional<String>> aliases) {
    return apply(override, tree, aliases, Target::plain);
  }

  /**
   * Applies an override whose path may have keys with dots.
   *
   * @param targets regroups a path that was split at every dot
   */
  public static Tree apply(
      String override,
      Tree tree,
      Function<List<String>, Optional<String>> aliases,
      Function<List<String>, Target> targets) {
    Place place = place(override);
    int equals = override.indexOf('=');
    List<String> steps = YamlPath.steps(override.substring(0, Math.max(equals, 0)));
    if (steps.isEmpty()) {
      throw new InputException(place, "expected path=value such as network.loss=2%");
    }
    Tree value =
        YamlReader.option(place.origin(), override.substring(equals + 1))
            .orElseThrow(
                () -> new InputException(place, "expected a value after '=', or null for none"));
    return new Overrides(place, targets.apply(steps), value, aliases).descend(tree, 0);
  }

  /** Returns the position of the errors in an override. */
  public static Place place(String override) {
    return Place.whole(OPTION + override);
  }

  /** Returns whether an override set an entry, or a key inside it. */
  public static boolean isOverride(Entry entry) {
    return entry.place().origin().startsWith(OPTION);
  }

  /** Returns whether a value exists only because an override set a key inside it. */
  public static boolean isImplied(Tree value) {
    return value.place().column() == IMPLIED;
  }

  private Tree descend(Tree tree, int step) {
    if (step == steps.size()) {
      return value;
    }
    String name = steps.get(step);
    return switch (tree) {
      case Sequence sequence when name.startsWith("[") -> inItem(sequence, step);
      case Mapping mapping when !name.startsWith("[") -> inKey(respelled(mapping, step), step);
      case Scalar scalar when !name.startsWith("[") && canBeEnabled(scalar) ->
          isRemoval() ? scalar : inKey(new Mapping(List.of(), place), step);
      case Scalar file when isProperty && step == steps.size() - 1 && file.kind() == Kind.TEXT ->
          inKey(
              new Mapping(
                  List.of(new Entry(PropertySection.FILE, file, file.place())), file.place()),
              step);
      case Scalar scalar when !name.startsWith("[") && scalar.kind() == Kind.BOOLEAN ->
          throw invalidPath(
              step, "is " + scalar.description() + ", because an earlier option disabled it");
      case Scalar scalar ->
          throw invalidPath(
              step,
              "is " + scalar.description() + ", which has no keys or entries; set it as a whole");
      case Sequence sequence ->
          throw invalidPath(step, "is a list; select an entry by its index, such as [0]");
      case Mapping mapping -> throw invalidPath(step, "is not a list");
    };
  }

  /**
   * Returns whether setting a key inside this section may enable the section. A section that an
   * earlier override disabled stays disabled, or a sweep would mislabel the run.
   */
  private static boolean canBeEnabled(Scalar section) {
    return section.kind() == Kind.BOOLEAN
        && (Boolean.parseBoolean(section.text()) || !section.place().origin().startsWith(OPTION));
  }

  private Tree inItem(Sequence sequence, int step) {
    int index = YamlPath.index(steps.get(step));
    if (index >= sequence.items().size()) {
      int size = sequence.items().size();
      throw invalidPath(
          step,
          "has "
              + NumberFormats.count(size, "entry", "entries")
              + ", and the first has the index [0]");
    }
    List<Tree> items = new ArrayList<>(sequence.items());
    if (removes(step)) {
      items.remove(index);
    } else {
      items.set(index, descend(items.get(index), step + 1));
    }
    return new Sequence(items, sequence.place());
  }

  /**
   * Gives an entry the spelling that the override uses for its key. An entry from an earlier
   * override keeps its spelling, so that the reader rejects the duplicate: a sweep would otherwise
   * vary one setting along two axes.
   */
  private Mapping respelled(Mapping mapping, int step) {
    String key = steps.get(step);
    Optional<Entry> alias =
        aliases
            .apply(steps.subList(0, step + 1))
            .flatMap(mapping::find)
            .filter(entry -> isRemoval() || !isOverride(entry));
    if (alias.isEmpty() || mapping.find(key).isPresent()) {
      return mapping;
    }
    List<Entry> entries = new ArrayList<>(mapping.entries());
    entries.set(
        entries.indexOf(alias.get()), new Entry(key, alias.get().value(), alias.get().place()));
    return new Mapping(entries, mapping.place());
  }

  private Tree inKey(Mapping mapping, int step) {
    String key = steps.get(step);
    Stream<Entry> others = mapping.entries().stream().filter(entry -> !entry.key().equals(key));
    if (removes(step)) {
      // The null stays in the tree to unset a key that the section's file has.
      boolean masks =
          isProperty
              && !key.equals(PropertySection.FILE)
              && mapping.find(PropertySection.FILE).isPresent();
      Stream<Entry> mask = masks ? Stream.of(new Entry(key, value, place)) : Stream.empty();
      return new Mapping(Stream.concat(others, mask).toList(), mapping.place());
    }
    Optional<Entry> old = mapping.find(key);
    if (old.isEmpty() && step > 0 && isRemoval()) {
      return mapping; // creating an empty section would enable it
    }
    Tree inner =
        old.map(Entry::value)
            .orElseGet(() -> new Mapping(List.of(), new Place(place.origin(), 0, IMPLIED)));
    Entry changed = new Entry(key, descend(inner, step + 1), place);
    if (old.isEmpty()) {
      return new Mapping(Stream.concat(others, Stream.of(changed)).toList(), mapping.place());
    }
    return new Mapping(
        mapping.entries().stream().map(entry -> entry.key().equals(key) ? changed : entry).toList(),
        mapping.place());
  }

  private boolean removes(int step) {
    return step == steps.size() - 1 && isRemoval();
  }

  private boolean isRemoval() {
    return value instanceof Scalar scalar && scalar.kind() == Kind.NOTHING;
  }

  private InputException invalidPath(int step, String what) {
    String path = String.join(".", steps.subList(0, step)).replace(".[", "[");
    return new InputException(place, (path.isEmpty() ? "the scenario" : path) + " " + what);
  }
}
