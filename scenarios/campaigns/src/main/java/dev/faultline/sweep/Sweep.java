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
 * @param points the grid points, with the x-axis varying fastest
 * @param at the x-axis index at which lines are ranked ({@link #focus}), once the user or the
 *     results have chosen it
 */
public record Sweep(Grid grid, List<Point> points, Seeds seeds, Optional<Integer> at) {
  /** One run of a sweep: a grid point and a seed. */
  public record Run(Point point, long seed) {
    public String key() {
      return point.key(seed);
    }
  }

  /** Returns the x-axis index at which lines are ranked and detailed; by default the highest. */
  public int focus() {
    return at.orElse(grid.pointsPerLine() - 1);
  }

  public String name() {
    return points.getFirst().scenario().name();
  }

  /**
   * Returns all runs in execution order: seed by seed, and for each seed the grid points nearest to
   * {@link #focus} first. An interrupted sweep can then already rank its lines.
   */
  public List<Run> runs() {
    List<Point> urgent =
        points.stream()
            .sorted(Comparator.comparingInt(point -> Math.abs(point.place() - focus())))
            .toList();
    return eachSeed().flatMap(seed -> urgent.stream().map(point -> new Run(point, seed))).toList();
  }

  public long size() {
    return points.size() * seeds.count();
  }

  /** Returns whether only the x-axis varies, so that points are compared instead of lines. */
  public boolean isOneLine() {
    return grid.along().isPresent() && points.size() == grid.pointsPerLine();
  }

  /**
   * Assembles the results of the sweep from the runs that have finished.
   *
   * @param done the finished runs by their cache keys, in any order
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
