package dev.faultline.sweep;

import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Place;
import dev.faultline.scenario.tree.TreePath;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Every combination of the values of some axes. One ordered axis, the load if it is varied, is the
 * one that lines run along; each combination of the others is a line.
 */
public final class Grid {
  private final List<Axis> axes = new ArrayList<>();
  private final Optional<Axis> along;

  /**
   * @throws InputException when a setting or a value is there twice, or a range is none
   */
  public Grid(List<Variation> variations) {
    for (Variation variation : variations) {
      Axis axis = variation.axis();
      if (axes.stream().anyMatch(other -> other.path().equals(axis.path()))) {
        throw variation.error(axis.path() + " is varied twice");
      }
      axes.add(axis);
    }
    List<Axis> ordered = axes.reversed().stream().filter(Axis::isOrdered).toList();
    along =
        ordered.stream()
            .filter(Axis::isRate)
            .findFirst()
            .or(() -> ordered.stream().filter(Axis::isLoad).findFirst())
            .or(() -> ordered.stream().findFirst());
    along.ifPresent(axes::remove);
    along.ifPresent(axes::addLast);
  }

  /** How many points a grid would have. */
  public static BigInteger size(List<Variation> variations) {
    return variations.stream().map(Variation::count).reduce(BigInteger.ONE, BigInteger::multiply);
  }

  /** As they were given, but for the one that lines run along, which is the last. */
  public List<Axis> axes() {
    return List.copyOf(axes);
  }

  /** Empty when no axis has an order: then each line is a single point. */
  public Optional<Axis> along() {
    return along;
  }

  /** The axes whose values tell lines apart. */
  public List<Axis> across() {
    return axes().subList(0, axes.size() - (along.isPresent() ? 1 : 0));
  }

  int pointsPerLine() {
    return along.map(axis -> axis.values().size()).orElse(1);
  }

  /**
   * The place of the value of {@code --at} along the lines.
   *
   * @throws InputException when lines have no such value
   */
  public int place(String value) {
    Place option = Place.whole("--at " + value);
    Axis axis =
        along.orElseThrow(() ->
            new InputException(option, "expected a --vary of several numbers to choose from"));
    int place = axis.values().stream().map(Axis::canonical).toList().indexOf(Axis.canonical(value));
    if (place < 0) {
      throw new InputException(
          option, "expected a value of " + axis.path() + ": " + String.join(", ", axis.values()));
    }
    return place;
  }

  /** The values of each point, line by line. */
  List<List<String>> combinations() {
    List<List<String>> all = List.of(List.of());
    for (Axis axis : axes) {
      List<List<String>> longer = new ArrayList<>();
      for (List<String> start : all) {
        axis.values()
            .forEach(value -> longer.add(Stream.concat(start.stream(), Stream.of(value)).toList()));
      }
      all = longer;
    }
    return all;
  }

  /** The overrides of a point; a whole comes before its parts, which it would replace. */
  List<String> overrides(List<String> values) {
    return IntStream.range(0, axes.size())
        .boxed()
        .sorted(Comparator.comparingInt(i -> TreePath.steps(axes.get(i).path()).size()))
        .map(i -> axes.get(i).path() + "=" + values.get(i))
        .toList();
  }

  /** What people call an axis: its key, unless another has the same. */
  public String name(Axis axis) {
    return axes.stream().filter(other -> other.key().equals(axis.key())).count() > 1
        ? axis.path()
        : axis.key();
  }

  /** What people call the line of a point: {@code p2c, nodes 10}; empty for the only line. */
  String lineName(List<String> values) {
    return IntStream.range(0, across().size())
        .filter(i -> axes.get(i).values().size() > 1 || along.isEmpty())
        .mapToObj(
            i -> (speaksForItself(values.get(i)) ? "" : name(axes.get(i)) + " ") + values.get(i))
        .collect(Collectors.joining(", "));
  }

  private static boolean speaksForItself(String value) {
    return !value.matches("[-+.0-9].*|true|false|null|none|unlimited");
  }
}
