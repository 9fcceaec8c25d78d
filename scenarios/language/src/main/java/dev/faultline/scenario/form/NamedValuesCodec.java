package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Overrides;
import dev.faultline.scenario.tree.SpellingSuggester;
import dev.faultline.scenario.tree.Tree;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for a mapping whose keys are names that the user chooses: {@code { api: …, db: … }}.
 *
 * @param hasReferences whether the keys refer to names that are declared elsewhere
 */
record NamedValuesCodec<T>(Codec<T> item, boolean hasReferences)
    implements Codec<SortedMap<String, T>> {

  private static final int MAX_LISTED = 10;

  @Override
  public String what() {
    return "a mapping from names to " + item.what();
  }

  @Override
  public SortedMap<String, T> read(Value value) {
    if (!hasReferences) {
      refuseInventedNames(value);
    }
    SortedMap<String, T> values = new TreeMap<>();
    for (Value key : value.keys(this)) {
      String name = Codecs.TEXT.read(key);
      values.put(name, item.read(value.get(name).orElseThrow()));
    }
    return values;
  }

  /**
   * Refuses an entry that an override added beside others by setting a key inside it: the override
   * was meant for one of those. A single entry has no other that it could be mistaken for, and is
   * how an override reaches a default, such as the topic of a scenario that names none.
   */
  private void refuseInventedNames(Value value) {
    List<Tree.Entry> entries = value.tree() instanceof Tree.Mapping all ? all.entries() : List.of();
    List<Tree.Entry> stated =
        entries.stream().filter(entry -> !Overrides.isImplied(entry.value())).toList();
    List<String> known =
        (stated.isEmpty() ? entries.stream().limit(1) : stated.stream())
            .map(Tree.Entry::key)
            .toList();
    for (Tree.Entry entry : entries) {
      if (Overrides.isImplied(entry.value()) && !known.contains(entry.key())) {
        throw new InputException(
            entry.value().place(),
            value.path()
                + " has no entry '"
                + entry.key()
                + "'; "
                + (stated.isEmpty()
                    ? "only the first may be implied."
                    : suggestion(entry.key(), known))
                + " To add one, set it as a whole: '"
                + value.child(entry.key())
                + "={ … }'");
      }
    }
  }

  private static String suggestion(String name, List<String> known) {
    return SpellingSuggester.nearest(name, known)
        .or(() ->
            known.stream()
                .filter(other -> name.contains(other) || other.contains(name))
                .max(Comparator.comparingInt(String::length)))
        .map(near -> "did you mean '" + near + "'?")
        .orElseGet(() ->
            "it has "
                + String.join(", ", known.subList(0, Math.min(known.size(), MAX_LISTED)))
                + (known.size() > MAX_LISTED ? " and others." : "."));
  }

  @Override
  public Tree write(SortedMap<String, T> values) {
    return Tree.mapping(
        values.entrySet().stream()
            .map(entry -> Tree.entry(entry.getKey(), item.write(entry.getValue())))
            .toList());
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.mapOf(item.schema(schemas));
  }
}
