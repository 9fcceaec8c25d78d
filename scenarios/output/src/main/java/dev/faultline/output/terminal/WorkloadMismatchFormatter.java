package dev.faultline.output.terminal;

import dev.faultline.comparison.Side;
import dev.faultline.servicelevel.StartUp;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.stream.Stream;

/** Says which runs of a comparison do other work than the first. */
public final class WorkloadMismatchFormatter {
  private static final double MAX_SHARE_LEFT_OUT = 0.05;

  private WorkloadMismatchFormatter() {}

  /** Returns a sentence for each such run, and for each whose figures begin much later. */
  public static List<String> of(List<Side> sides) {
    return Stream.concat(differentWork(sides), longStartUps(sides)).toList();
  }

  private static Stream<String> longStartUps(List<Side> sides) {
    // A stated warm-up is what the figures of its run leave out instead.
    if (sides.stream()
        .map(side -> side.run().result().traffic().serviceLevels())
        .anyMatch(levels -> levels.measuredFrom() > levels.startUpEnd())) {
      return Stream.empty();
    }
    long fewest = sides.stream().mapToLong(WorkloadMismatchFormatter::leftOut).min().orElse(0);
    return sides.stream()
        .filter(side ->
            leftOut(side) - fewest > MAX_SHARE_LEFT_OUT * side.run().result().availability().due())
        .map(side ->
            side.name()
                + ": a longer start-up, so its figures leave out the first "
                + NumberFormats.count(leftOut(side), "operation")
                + " instead of "
                + NumberFormats.count(fewest));
  }

  private static long leftOut(Side side) {
    return side.run()
        .result()
        .traffic()
        .serviceLevels()
        .startUp()
        .map(StartUp::operations)
        .orElse(0L);
  }

  private static Stream<String> differentWork(List<Side> sides) {
    return sides.stream()
        .filter(Side::doesDifferentWork)
        .map(side ->
            side.name()
                + ": different work ("
                + String.join(", ", side.differentWork())
                + "), so its figures do not show which system is better");
  }
}
