package dev.faultline.scenario.tree;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The anchors of a YAML document. Trees are immutable, so an alias shares that of its anchor. Those
 * who read it visit each copy, though, and nested aliases grow exponentially; hence the limit.
 */
final class Anchors {
  /** Characters that all aliases together may stand for: as many as a scenario may have. */
  private static final int MOST_EXPANDED = 1 << 20;

  private final Map<String, Tree> defined = new LinkedHashMap<>();
  private final Set<String> unfinished = new LinkedHashSet<>();
  private long expanded;

  /** The value of an anchor begins. */
  void begin(String name) {
    unfinished.add(name);
  }

  /** The value of an anchor is complete; it replaces an earlier one of that name. */
  void define(String name, Tree value) {
    unfinished.remove(name);
    defined.put(name, value);
  }

  /**
   * The value of an alias. It has the alias's place, and its parts keep the places where they were
   * written.
   *
   * @param levels how deeply it may be nested
   */
  Tree expand(String name, Place place, int levels) {
    if (unfinished.contains(name)) {
      throw new InputException(place, "the alias *" + name + " stands inside its own anchor");
    }
    Tree value = defined.get(name);
    if (value == null) {
      throw new InputException(
          place, "there is no anchor &" + name + " above" + Spelling.hint(name, defined.keySet()));
    }
    count(value, place, levels);
    return switch (value) {
      case Tree.Scalar scalar -> new Tree.Scalar(scalar.text(), scalar.kind(), place);
      case Tree.Sequence sequence -> new Tree.Sequence(sequence.items(), place);
      case Tree.Mapping mapping -> new Tree.Mapping(mapping.entries(), place);
    };
  }

  private void count(Tree value, Place alias, int levels) {
    List<Tree> parts = List.of();
    expanded++;
    switch (value) {
      case Tree.Scalar scalar -> expanded += scalar.text().length();
      case Tree.Sequence sequence -> parts = sequence.items();
      case Tree.Mapping mapping -> {
        expanded += mapping.entries().stream().mapToLong(entry -> entry.key().length()).sum();
        parts = mapping.entries().stream().map(Tree.Entry::value).toList();
      }
    }
    if (expanded > MOST_EXPANDED) {
      throw new InputException(alias, "the aliases up to here expand to more than 1 MiB");
    }
    if (levels <= 0 && !(value instanceof Tree.Scalar)) {
      throw new InputException(alias, "the value of this alias is nested too deeply");
    }
    parts.forEach(part -> count(part, alias, levels - 1));
  }
}
