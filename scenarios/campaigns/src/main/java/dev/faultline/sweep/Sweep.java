package dev.faultline.sweep;

import dev.faultline.campaign.Seeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A parameter sweep: every point of a grid, run under the same seeds.
 *
 * @param points line by line
 * @param at the {@link #focus}, once the user or the results have chosen it
 */
public record Sweep(Grid grid, List<Point> points, Seeds seeds, Optional<Integer> at) {
  /** A point under one seed. */
  public record Run(Point point, long seed) {
    /** See {@link Point#key}. */
    public String key() {
      return point.key(seed);
    }
  }

  /** Returns the index on the x-axis at which lines are ranked and shown in detail. */
  public int focus() {
    return at.orElse(grid.pointsPerLine() - 1);
  }

  /** Returns the name of the scenario. */
  public String name() {
    return points.getFirst().scenario().name();
  }

  /** Orders runs by seed and by distance from the focus, so a partial sweep has its ranking. */
  public List<Run> runs() {
    List<Point> urgent =
        points.stream()
            .sorted(Comparator.comparingInt(point -> Math.abs(point.place() - focus())))
            .toList();
    return eachSeed().flatMap(seed -> urgent.stream().map(point -> new Run(point, seed))).toList();
  }

  /** How many runs there are. */
  public long size() {
    return points.size() * seeds.count();
  }

  /** Returns whether there is only one line, whose points are compared with each other. */
  public boolean isOneLine() {
    return grid.along().isPresent() && points.size() == grid.pointsPerLine();
  }

  /**
   * @param done the runs so far by their keys, in whichever order they ended
   */
  public SweepResult result(Map<String, RunSummary> done) {
    List<Series> lines = new ArrayList<>();
    for (int first = 0; first < points.size(); first += grid.pointsPerLine()) {
      List<Point> line = points.subList(first, first + grid.pointsPerLine());
      lines.add(
          new Series(
              grid.axes().isEmpty() ? name() : grid.lineName(line.getFirst().values()),
              line.stream().map(point -> result(point, done)).toList()));
    }
    return new SweepResult(this, lines);
  }

  private PointResult result(Point point, Map<String, RunSummary> done) {
    List<RunSummary> runs =
        eachSeed().map(seed -> done.get(point.key(seed))).filter(Objects::nonNull).toList();
    return new PointResult(point, runs, seeds.count());
  }

  private Stream<Long> eachSeed() {
    return LongStream.range(0, seeds.count()).mapToObj(i -> seeds.first() + i);
  }
}
