package dev.faultline.testkit.scripted;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** How the figures of one or more runs compare with their scripts. */
final class Findings {
  enum Figure {
    OUTAGE,
    OUTAGE_SUBJECT,
    OUTAGE_SHARE,
    RECOVER,
    LOST,
    REASONS,
    SLOW,
    PHASE,
    LASTING_LATENCY,
    WITHOUT_HISTORY
  }

  enum Grade {
    RIGHT,
    NOT_MEASURABLE,
    MISSED,
    FALSE,
    /** A time or a value is outside its tolerance. */
    WRONG
  }

  /** A figure that contradicts the script of a seed. */
  record Mismatch(long seed, Figure figure, Grade grade, String details) {}

  private final long[][] counts = new long[Figure.values().length][Grade.values().length];
  private final List<Mismatch> mismatches = new ArrayList<>();
  private long seed;

  /** Attributes the following findings to a seed. */
  void begin(long nextSeed) {
    seed = nextSeed;
  }

  void right(Figure figure) {
    counts[figure.ordinal()][Grade.RIGHT.ordinal()]++;
  }

  void notMeasurable(Figure figure) {
    counts[figure.ordinal()][Grade.NOT_MEASURABLE.ordinal()]++;
  }

  void mismatch(Figure figure, Grade grade, String details) {
    counts[figure.ordinal()][grade.ordinal()]++;
    mismatches.add(new Mismatch(seed, figure, grade, details));
  }

  void check(Figure figure, boolean isRight, Supplier<String> details) {
    if (isRight) {
      right(figure);
    } else {
      mismatch(figure, Grade.WRONG, details.get());
    }
  }

  void checkRange(Figure figure, String name, double actual, double least, double most) {
    check(
        figure,
        least <= actual && actual <= most,
        () -> name + " is " + actual + ", expected " + least + " to " + most);
  }

  List<Mismatch> mismatches() {
    return mismatches;
  }

  long scriptsWithMismatch() {
    return mismatches.stream().mapToLong(Mismatch::seed).distinct().count();
  }

  /** Returns the share of the comparisons of a figure that had a grade. */
  double share(Figure figure, Grade grade) {
    long[] row = counts[figure.ordinal()];
    return (double) row[grade.ordinal()] / LongStream.of(row).sum();
  }

  @Override
  public String toString() {
    StringBuilder table = new StringBuilder(Arrays.toString(Grade.values()));
    for (Figure figure : Figure.values()) {
      table.append('\n').append(figure).append(' ');
      table.append(Arrays.toString(counts[figure.ordinal()]));
    }
    return table.toString();
  }
}
