package dev.faultline.sweep;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A line of a sweep: the points that differ only along one axis, ascending.
 *
 * @param name empty for the only one
 */
public record Series(String name, List<PointResult> points) {
  /** The highest value at which all checks hold on all seeds. */
  public Optional<String> highestHolding() {
    return points.reversed().stream().filter(PointResult::holds).findFirst().map(Series::value);
  }

  /** The lowest value from which all checks hold on all seeds up to the highest value tried. */
  public Optional<String> holdsFrom() {
    return points.reversed().stream()
        .takeWhile(PointResult::holds)
        .reduce((higher, lower) -> lower)
        .map(Series::value);
  }

  /** Returns whether the checks pass at every value below one at which they pass. */
  public boolean isMonotone() {
    return points.stream()
        .filter(point -> !point.isOpen())
        .dropWhile(PointResult::holds)
        .noneMatch(PointResult::holds);
  }

  /** Describes the values at which all checks pass, such as {@code up to 700/s}. */
  public String holding(Axis along) {
    if (points.stream().anyMatch(PointResult::isOpen)) {
      return highestHolding().isEmpty() ? "not known yet" : "so far " + passingRanges();
    }
    if (highestHolding().isEmpty()) {
      return along.isLoad() ? "at no load tried" : "at no value tried";
    }
    String upTo = "up to " + highestHolding().orElseThrow();
    if (points.stream().allMatch(PointResult::holds)) {
      return along.isLoad() ? upTo + " (highest tried)" : "at every value tried";
    }
    if (isMonotone()) {
      return upTo;
    }
    if (!along.isLoad()
        && points.getLast().holds()
        && (along.isSize() || !points.getFirst().holds())) {
      return atLeast(along);
    }
    return passingRanges() + (along.isLoad() ? " (not monotone)" : "");
  }

  /** Describes the lower limit. A passing value below a failing one may have passed by chance. */
  private String atLeast(Axis along) {
    int holding = (int) points.reversed().stream().takeWhile(PointResult::holds).count();
    List<PointResult> below = points.subList(0, points.size() - holding);
    String least = "with " + along.atLeast(value(points.get(below.size())));
    String others = new Series(name, below).passingRanges();
    return others.isEmpty()
        ? least
        : least + " (also " + others + ", but not at " + value(below.getLast()) + ")";
  }

  private String passingRanges() {
    List<String> passingRanges = new ArrayList<>();
    int from = 0;
    for (int to = 0; to < points.size(); to++) {
      if (!points.get(to).holds()) {
        from = to + 1;
      } else if (to + 1 == points.size() || !points.get(to + 1).holds()) {
        String start =
            from == to ? "at " : from == 0 ? "up to " : "from " + value(points.get(from)) + " to ";
        passingRanges.add(start + value(points.get(to)));
      }
    }
    return String.join(", ", passingRanges);
  }

  private static String value(PointResult point) {
    return point.point().values().getLast();
  }
}
