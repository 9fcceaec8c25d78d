package dev.faultline.reports;

import java.util.Arrays;
import java.util.stream.DoubleStream;

/**
 * The minimum, central value (median or mean) and maximum of a measurement over several seeds. Each
 * may be infinite.
 */
public record SeedSpread(double low, double middle, double high) {
  /** Returns the spread of one or more values, with their median as the central value. */
  public static SeedSpread aroundMedian(DoubleStream values) {
    double[] sorted = values.sorted().toArray();
    int last = sorted.length - 1;
    return new SeedSpread(sorted[0], (sorted[last / 2] + sorted[(last + 1) / 2]) / 2, sorted[last]);
  }

  /**
   * Returns the spread of the values, with their mean as the central value. This suits rare events,
   * which a median would hide.
   */
  public static SeedSpread aroundMean(DoubleStream values) {
    double[] sorted = values.sorted().toArray();
    double mean = Arrays.stream(sorted).reduce(0, Double::sum) / sorted.length;
    return new SeedSpread(sorted[0], mean, sorted[sorted.length - 1]);
  }
}
