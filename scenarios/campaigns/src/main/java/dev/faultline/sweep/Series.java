package dev.faultline.sweep;

import dev.faultline.scenario.PropertySectionFinder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One line in the chart of a sweep: the results of the grid points that differ only on the x-axis,
 * in ascending order.
 *
 * @param name the label of the line; empty if the sweep has only one
 */
public record Series(String name, List<PointResult> points) {
  /** Returns the highest x-axis value at which all checks pass on all seeds. */
  public Optional<String> highestHolding() {
    return points.reversed().stream().filter(PointResult::holds).findFirst().map(Series::value);
  }

  /** Returns the lowest x-axis value from which on all checks pass on all seeds. */
  public Optional<String> holdsFrom() {
    return points.reversed().stream()
        .takeWhile(PointResult::holds)
        .reduce((higher, lower) -> lower)
        .map(Series::value);
  }

  /** Returns whether no point passes after one that fails. Open and undecided ones are ignored. */
  public boolean isMonotone() {
    return passesOnlyAtFirst(
        points.stream().filter(point -> !point.isOpen() && !isUndecided(point)));
  }

  private static boolean passesOnlyAtFirst(Stream<PointResult> points) {
    return points.dropWhile(PointResult::holds).noneMatch(PointResult::holds);
  }

  private static boolean isUndecided(PointResult point) {
    return point.standing() == CheckStatus.UNDECIDED;
  }

  /** Describes the x-axis values at which all checks pass, such as {@code up to 700/s}. */
  public String holding(Axis along) {
    return holding(along, points.stream());
  }

  /** Like {@link #holding(Axis)}, for a line that stands for all of these points. */
  String holding(Axis along, Stream<PointResult> covered) {
    return answer(along, along.key(), covered).words();
  }

  /**
   * Describes the x-axis values at which all checks pass as a bound that names the setting, such as
   * {@code rate up to 700/s} or {@code at least 3 servers}; empty if they are no such bound.
   */
  public Optional<String> bound(Axis along, String setting) {
    return answer(along, setting, points.stream()).bound();
  }

  /** The texts of {@link #holding(Axis)} and {@link #bound}. */
  private record Answer(String words, Optional<String> bound) {

    static Answer of(String words) {
      return new Answer(words, Optional.empty());
    }

    static Answer upperBound(String setting, String words) {
      return new Answer(words, Optional.of(setting + " " + words));
    }

    Answer and(String remark) {
      return new Answer(words + remark, bound.map(text -> text + remark));
    }
  }

  private Answer answer(Axis along, String setting, Stream<PointResult> covered) {
    boolean isUntested =
        highestHolding().isPresent() && covered.anyMatch(PointResult::holdsUntested);
    Answer values = along.isLoad() ? holdingLoads(along, setting) : holdingValues(along, setting);
    return values.and(isUntested ? PointResult.UNTESTED : "");
  }

  /** A low load can leave a gate with nothing to judge, which is not a failure. */
  private Answer holdingLoads(Axis along, String setting) {
    int end = highestHolding().map(along.values()::indexOf).orElse(points.size());
    List<PointResult> undecided = points.stream().limit(end).filter(Series::isUndecided).toList();
    if (undecided.isEmpty() || points.stream().anyMatch(PointResult::isOpen)) {
      return holdingValues(along, setting);
    }
    List<PointResult> others = new ArrayList<>(points);
    others.removeAll(undecided);
    return new Series(name, others)
        .holdingValues(along, setting)
        .and(
            "; undecided at "
                + undecided.stream().map(Series::value).collect(Collectors.joining(", ")));
  }

  /** Names the sizes that were skipped just below {@link #holdsFrom}: {@code 2 and 16 replicas}. */
  Optional<String> gapBelowAnswer(Axis along) {
    int first = holdsFrom().map(along.values()::indexOf).orElse(0);
    if (first == 0 || !along.isSize() || points.get(first - 1).isOpen()) {
      return Optional.empty();
    }
    String failing = value(points.get(first - 1));
    String holding = value(points.get(first));
    return Axis.position(holding) - Axis.position(failing) > 1
        ? Optional.of(failing + " and " + holding + " " + along.key())
        : Optional.empty();
  }

  private Answer holdingValues(Axis along, String setting) {
    if (points.stream().anyMatch(PointResult::isOpen)) {
      return Answer.of(highestHolding().isEmpty() ? "not known yet" : "so far " + passingRanges());
    }
    if (highestHolding().isEmpty()) {
      return Answer.of(along.isLoad() ? "at no load tried" : "at no value tried");
    }
    Answer upTo = Answer.upperBound(setting, "up to " + highestHolding().orElseThrow());
    if (points.stream().allMatch(PointResult::holds)) {
      return along.isLoad() ? upTo.and(" (highest tried)") : Answer.of("at every value tried");
    }
    if (passesOnlyAtFirst(points.stream())) {
      // "Up to" would present a number of replicas as a limit that must not be exceeded.
      return along.isReplicas() ? Answer.of(holdsOnlyBelow()) : upTo;
    }
    if (!along.isLoad()
        && points.getLast().holds()
        && (along.isSize() || !points.getFirst().holds())) {
      return atLeast(along);
    }
    boolean beginsWithBound = points.stream().limit(2).allMatch(PointResult::holds);
    Answer ranges =
        beginsWithBound ? Answer.upperBound(setting, passingRanges()) : Answer.of(passingRanges());
    return ranges.and(along.isLoad() ? " (not monotone)" : "");
  }

  /**
   * Describes the lowest x-axis value from which on all checks pass, such as {@code with at least
   * 11 servers}. Passing values below a failing one are mentioned separately, because they may have
   * passed by chance.
   */
  private Answer atLeast(Axis along) {
    int holding = (int) points.reversed().stream().takeWhile(PointResult::holds).count();
    List<PointResult> below = points.subList(0, points.size() - holding);
    PointResult first = points.get(below.size());
    String least =
        PropertySectionFinder.propertyAt(along.path(), first.point().scenario().system().config())
            .map(key -> key + " at least " + value(first))
            .orElseGet(() -> along.atLeast(value(first)));
    String others = new Series(name, below).passingRanges();
    String remark =
        others.isEmpty() ? "" : " (also " + others + ", but not at " + value(below.getLast()) + ")";
    return new Answer("with " + least + remark, Optional.of(least));
  }

  private String holdsOnlyBelow() {
    Map<Boolean, String> values =
        points.stream()
            .collect(
                Collectors.partitioningBy(
                    PointResult::holds,
                    Collectors.mapping(Series::value, Collectors.joining(", "))));
    return "at " + values.get(true) + " (but not at " + values.get(false) + ")";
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
