package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Spelling;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Kind;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.scenario.tree.Tree.Scalar;
import dev.faultline.scenario.tree.Tree.Sequence;
import dev.faultline.scenario.tree.TreePath;
import dev.faultline.values.UnknownWordException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * A value of a scenario.
 *
 * @param tree what was written
 * @param path from the top of the scenario, for messages: {@code faults[0].at}; empty at the top
 * @param files is told how the data files that the value names are read
 */
public record Value(Tree tree, String path, Optional<DataFiles> files) {
  private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9]*\\.?[0-9]+");
  private static final Pattern TRUTH = Pattern.compile("(?i)true|false");
  private static final Pattern LEADING_ZERO = Pattern.compile("[+-]?0[0-9].*");

  /** A value about whose data files nobody is told. */
  public Value(Tree tree, String path) {
    this(tree, path, Optional.empty());
  }

  /** An error about this value, at its place. */
  public InputException error(String problem) {
    return new InputException(tree.place(), (path.isEmpty() ? "" : path + ": ") + problem);
  }

  /** An error about this value: it is something else. */
  public InputException expected(String what) {
    return error("expected " + what + ", got " + tree.description());
  }

  /**
   * Turns a complaint of a value type into an error at this value. One that begins with the name of
   * a key that is here is an error at that key's value; so is one that begins with a path and a
   * colon, {@code steps[1].undo: …}, as far as the path leads.
   */
  public <T> T checked(Supplier<T> made) {
    return checked(made, UnaryOperator.identity());
  }

  /** Like {@link #checked(Supplier)}, but rewords the message first. */
  public <T> T checked(Supplier<T> made, UnaryOperator<String> reword) {
    try {
      return made.get();
    } catch (UnknownWordException e) {
      String hint = Spelling.hint(e.word(), e.known());
      throw refusal(
          reword.apply(String.valueOf(e.getMessage()))
              + (hint.isEmpty() ? e.advice().map(advice -> "; " + advice).orElse("") : hint));
    } catch (IllegalArgumentException e) {
      throw refusal(reword.apply(String.valueOf(e.getMessage())));
    }
  }

  /** The error for a complaint, placed as by {@link #checked}. */
  public InputException refusal(String complaint) {
    String word = complaint.substring(0, Math.max(complaint.indexOf(' '), 0));
    boolean isPath = word.endsWith(":");
    String named = isPath ? word.substring(0, word.length() - 1) : word;
    Value culprit = nearest(TreePath.steps(named));
    return isPath && !culprit.equals(this)
        ? new InputException(
            culprit.tree.place(), child(named) + complaint.substring(named.length()))
        : culprit.error(complaint);
  }

  /** What is at the end of a path, or as far on the way there as something was written. */
  private Value nearest(List<String> steps) {
    Value nearest = this;
    for (String step : steps) {
      Optional<Value> next = nearest.inner(step);
      if (next.isEmpty()) {
        return nearest;
      }
      nearest = next.get();
    }
    return nearest;
  }

  private Optional<Value> inner(String step) {
    return step.startsWith("[")
        ? items().stream().skip(TreePath.index(step)).findFirst()
        : get(step);
  }

  /** The text of a scalar of some kinds; an error that names the form for anything else. */
  public String scalar(Form<?> form, Kind... kinds) {
    if (tree instanceof Scalar scalar && List.of(kinds).contains(scalar.kind())) {
      return scalar.text();
    }
    throw error("expected " + form.what() + ", got " + tree.description() + quotes(List.of(kinds)));
  }

  /** What quotes have to do with it: nobody sees in {@code '5'} that it is text. */
  private String quotes(List<Kind> wanted) {
    if (!(tree instanceof Scalar scalar) || scalar.kind() == Kind.NOTHING) {
      return "";
    }
    if (scalar.kind() != Kind.TEXT) {
      String taken = scalar.kind() == Kind.NUMBER ? "a number" : "a truth value";
      return wanted.contains(Kind.TEXT)
          ? ", which YAML takes for " + taken + "; put it in quotes"
          : "";
    }
    if (wanted.contains(Kind.NUMBER) && NUMBER.matcher(scalar.text()).matches()) {
      // These are text even without quotes.
      if (LEADING_ZERO.matcher(scalar.text()).matches()) {
        return ", which can be decimal or octal; leave out the leading zero";
      }
      if (scalar.text().matches("\\+.*|-?\\..*")) {
        return "; write it as " + scalar.text().replace("+", "").replaceFirst("^(-?)\\.", "$10.");
      }
    }
    boolean meant =
        (wanted.contains(Kind.NUMBER) && NUMBER.matcher(scalar.text()).matches())
            || (wanted.contains(Kind.BOOLEAN) && TRUTH.matcher(scalar.text()).matches());
    return meant ? " in quotes, which is text; leave the quotes out" : "";
  }

  /** The value of a key, if this is a mapping and has it. */
  public Optional<Value> get(String key) {
    return tree instanceof Mapping mapping
        ? mapping.find(key).map(entry -> new Value(entry.value(), child(key), files))
        : Optional.empty();
  }

  /** The keys of a mapping, each at its place; an error that names the form for anything else. */
  List<Value> keys(Form<?> form) {
    if (!(tree instanceof Mapping mapping)) {
      throw expected(form.what());
    }
    return mapping.entries().stream()
        .map(entry -> new Value(new Scalar(entry.key(), Kind.TEXT, entry.place()), path))
        .toList();
  }

  /** The entries of a list; an error that names the form for anything else. */
  public List<Value> items(Form<?> form) {
    if (!(tree instanceof Sequence)) {
      throw expected(form.what());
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

  /** The path of a key of this value, or of an entry: {@code [0]}. */
  public String child(String step) {
    return path.isEmpty() || step.startsWith("[") ? path + step : path + "." + step;
  }
}
