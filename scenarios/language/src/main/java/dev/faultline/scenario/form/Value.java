package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.SpellingSuggester;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Kind;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.scenario.tree.Tree.Scalar;
import dev.faultline.scenario.tree.Tree.Sequence;
import dev.faultline.scenario.tree.YamlPath;
import dev.faultline.values.UnknownWordException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * A YAML value of a scenario, with its path for error messages.
 *
 * @param tree the parsed YAML
 * @param path the path from the root, such as {@code faults[0].at}; empty for the root
 * @param files collects remarks on the data files that the value names
 */
public record Value(Tree tree, String path, Optional<DataFileCache> files) {
  private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9]*\\.?[0-9]+");
  private static final Pattern BOOLEAN_TEXT = Pattern.compile("(?i)true|false");
  private static final Pattern LEADING_ZERO = Pattern.compile("[+-]?0[0-9].*");

  public Value(Tree tree, String path) {
    this(tree, path, Optional.empty());
  }

  public InputException error(String problem) {
    return new InputException(tree.place(), (path.isEmpty() ? "" : path + ": ") + problem);
  }

  /** Adds a warning about this value to those that are shown once the scenario has loaded. */
  public void warn(String problem) {
    files.ifPresent(remarks -> remarks.warn(path, problem));
  }

  /** Reports that the scenario depends on this file, whether or not it exists, and returns it. */
  public Path namesFile(Path file) {
    files.ifPresent(cache -> cache.reportFile(file));
    return file;
  }

  /** Like {@link #expected}, with a spelling hint from the known words. */
  public InputException unknownWord(String what, Collection<String> known) {
    String word = tree instanceof Scalar scalar ? scalar.text() : "";
    return error(
        "expected " + what + ", got " + tree.description() + SpellingSuggester.hint(word, known));
  }

  /** Returns an "expected …, got …" error at this value's position. */
  public InputException expected(String what) {
    return error("expected " + what + ", got " + tree.description());
  }

  /**
   * Runs a constructor, and turns its {@link IllegalArgumentException} into an error at this value.
   * If the message begins with a key or a path ({@code steps[1].undo: …}), the error points at that
   * nested value.
   */
  public <T> T checked(Supplier<T> constructor) {
    try {
      return constructor.get();
    } catch (UnknownWordException e) {
      String hint = SpellingSuggester.hint(e.word(), e.known());
      throw refusal(
          e.getMessage()
              + (hint.isEmpty() ? e.advice().map(advice -> "; " + advice).orElse("") : hint));
    } catch (IllegalArgumentException e) {
      throw refusal(String.valueOf(e.getMessage()));
    }
  }

  /** Returns the error for a validation message, positioned as by {@link #checked(Supplier)}. */
  public InputException refusal(String text) {
    ValidationMessage message = new ValidationMessage(text);
    Value invalid = nearest(YamlPath.steps(message.key()), message);
    return message.beginsWithPath() && !invalid.equals(this)
        ? new InputException(invalid.tree.place(), message.under(child(message.key())))
        : invalid.error(text);
  }

  /** Returns the value at a path, or its deepest ancestor that exists. */
  private Value nearest(List<String> steps, ValidationMessage message) {
    if (steps.isEmpty()) {
      return this;
    }
    int length = YamlPath.keyLength(steps, tree);
    return inner(String.join(".", steps.subList(0, length)))
        .map(next -> next.nearest(steps.subList(length, steps.size()), message))
        .or(() -> mentionedProperty(message))
        .orElse(this);
  }

  /** Finds the stated property that made the default of another one invalid. */
  private Optional<Value> mentionedProperty(ValidationMessage message) {
    return message.dottedWords().stream().flatMap(word -> get(word).stream()).findFirst();
  }

  private Optional<Value> inner(String step) {
    return step.startsWith("[")
        ? items().stream().skip(YamlPath.index(step)).findFirst()
        : get(step);
  }

  /** Returns the text of this scalar, or throws if it is of none of these kinds. */
  public String scalar(Codec<?> codec, Kind... kinds) {
    if (tree instanceof Scalar scalar && List.of(kinds).contains(scalar.kind())) {
      return scalar.text();
    }
    throw error(
        "expected " + codec.what() + ", got " + tree.description() + quotingHint(List.of(kinds)));
  }

  /** Returns a hint if quotes cause the type mismatch, such as {@code '5'} being text. */
  private String quotingHint(List<Kind> wanted) {
    if (!(tree instanceof Scalar scalar) || scalar.kind() == Kind.NOTHING) {
      return "";
    }
    if (scalar.kind() != Kind.TEXT) {
      String taken = scalar.kind() == Kind.NUMBER ? "a number" : "a truth value";
      return wanted.contains(Kind.TEXT)
          ? ", which YAML parses as " + taken + "; put it in quotes"
          : "";
    }
    if (wanted.contains(Kind.NUMBER) && NUMBER.matcher(scalar.text()).matches()) {
      // YAML reads these numbers as text even without quotes.
      if (LEADING_ZERO.matcher(scalar.text()).matches()) {
        return ", which can be decimal or octal; leave out the leading zero";
      }
      if (scalar.text().matches("\\+.*|-?\\..*")) {
        return "; write it as " + scalar.text().replace("+", "").replaceFirst("^(-?)\\.", "$10.");
      }
    }
    boolean meant =
        (wanted.contains(Kind.NUMBER) && NUMBER.matcher(scalar.text()).matches())
            || (wanted.contains(Kind.BOOLEAN) && BOOLEAN_TEXT.matcher(scalar.text()).matches());
    return meant ? " in quotes, which is text; leave the quotes out" : "";
  }

  /** Returns the value of a key, if this is a mapping that has it. */
  public Optional<Value> get(String key) {
    return tree instanceof Mapping mapping
        ? mapping.find(key).map(entry -> new Value(entry.value(), child(key), files))
        : Optional.empty();
  }

  /** Returns the keys of this mapping with their positions, or throws if it is no mapping. */
  public List<Value> keys(Codec<?> codec) {
    if (!(tree instanceof Mapping mapping)) {
      throw expected(codec.what());
    }
    return mapping.entries().stream()
        .map(entry -> new Value(new Scalar(entry.key(), Kind.TEXT, entry.place()), path))
        .toList();
  }

  /** Returns the entries of this list, or throws if it is no list. */
  public List<Value> items(Codec<?> codec) {
    if (!(tree instanceof Sequence)) {
      throw expected(codec.what());
    }
    return items();
  }

  private List<Value> items() {
    List<Value> items = new ArrayList<>();
    if (tree instanceof Sequence sequence) {
      for (Tree item : sequence.items()) {
        items.add(new Value(item, child("[" + items.size() + "]"), files));
      }
    }
    return items;
  }

  /** Returns the path of a child, which is a key or an index such as {@code [0]}. */
  public String child(String step) {
    return path.isEmpty() || step.startsWith("[") ? path + step : path + "." + step;
  }
}
