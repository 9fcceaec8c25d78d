package dev.faultline.reports.plot;

import java.util.Arrays;
import java.util.stream.DoubleStream;

/** A metric's minimum, median or mean, and maximum over several seeds; each may be infinite. */
public record SeedSpread(double low, double middle, double high) {
  /** Returns the spread of one or more values, with their median as the central value. */
  public static SeedSpread aroundMedian(DoubleStream values) {
    double[] sorted = values.sorted().toArray();
    int last = sorted.length - 1;
    return new SeedSpread(sorted[0], (sorted[last / 2] + sorted[(last + 1) / 2]) / 2, sorted[last]);
  }

  /** Returns the spread around the mean, which shows rare events that a median would hide. */
  public static SeedSpread aroundMean(DoubleStream values) {
    double[] sorted = values.sorted().toArray();
    double mean = Arrays.stream(sorted).reduce(0, Double::sum) / sorted.length;
    return new SeedSpread(sorted[0], mean, sorted[sorted.length - 1]);
  }
}
