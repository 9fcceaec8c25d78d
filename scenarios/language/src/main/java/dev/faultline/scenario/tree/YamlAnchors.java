package dev.faultline.scenario.tree;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Resolves the aliases of a YAML document. Their expanded size is limited, because nested aliases
 * grow exponentially and readers visit every copy.
 */
final class YamlAnchors {
  /** The limit on the characters that all aliases expand to; it equals the file size limit. */
  private static final int MAX_EXPANDED = 1 << 20;

  private final Map<String, Tree> defined = new LinkedHashMap<>();
  private final Set<String> unfinished = new LinkedHashSet<>();
  private long expanded;

  void begin(String name) {
    unfinished.add(name);
  }

  /** Stores the complete value of an anchor, replacing an earlier one with that name. */
  void define(String name, Tree value) {
    unfinished.remove(name);
    defined.put(name, value);
  }

  /**
   * Resolves an alias. The result has the alias's position; its children keep their own.
   *
   * @param levels the remaining nesting depth
   */
  Tree expand(String name, Place place, int levels) {
    if (unfinished.contains(name)) {
      throw new InputException(place, "the alias *" + name + " refers to its own enclosing anchor");
    }
    Tree value = defined.get(name);
    if (value == null) {
      throw new InputException(
          place,
          "there is no anchor &"
              + name
              + " above"
              + SpellingSuggester.hint(name, defined.keySet()));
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
    if (expanded > MAX_EXPANDED) {
      throw InputException.withoutInput(alias, "the aliases up to here expand to more than 1 MiB");
    }
    if (levels <= 0 && !(value instanceof Tree.Scalar)) {
      throw InputException.withoutInput(alias, "the value of this alias is nested too deeply");
    }
    parts.forEach(part -> count(part, alias, levels - 1));
  }
}
