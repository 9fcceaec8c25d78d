package dev.faultline.reports;

import java.util.Arrays;
import java.util.stream.DoubleStream;

/** A measure over several seeds: the least, a typical one, the greatest. Each may be infinite. */
public record SeedSpread(double low, double middle, double high) {
  /** Around the median of at least one value. */
  public static SeedSpread aroundMedian(DoubleStream values) {
    double[] sorted = values.sorted().toArray();
    int last = sorted.length - 1;
    return new SeedSpread(sorted[0], (sorted[last / 2] + sorted[(last + 1) / 2]) / 2, sorted[last]);
  }

  /** Around the mean of at least one value: for what is rare, and a median would hide. */
  public static SeedSpread aroundMean(DoubleStream values) {
    double[] sorted = values.sorted().toArray();
    double mean = Arrays.stream(sorted).reduce(0, Double::sum) / sorted.length;
    return new SeedSpread(sorted[0], mean, sorted[sorted.length - 1]);
  }
}
