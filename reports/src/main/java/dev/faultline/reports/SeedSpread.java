package dev.faultline.reports;

import java.util.Arrays;
import java.util.stream.DoubleStream;

/** The minimum, centre and maximum of a measure over several seeds. Each may be infinite. */
public record SeedSpread(double low, double middle, double high) {
  /** Uses the median of one or more values as the centre. */
  public static SeedSpread aroundMedian(DoubleStream values) {
    double[] sorted = values.sorted().toArray();
    int last = sorted.length - 1;
    return new SeedSpread(sorted[0], (sorted[last / 2] + sorted[(last + 1) / 2]) / 2, sorted[last]);
  }

  /** Uses the mean as the centre. It suits rare events, which a median would hide. */
  public static SeedSpread aroundMean(DoubleStream values) {
    double[] sorted = values.sorted().toArray();
    double mean = Arrays.stream(sorted).reduce(0, Double::sum) / sorted.length;
    return new SeedSpread(sorted[0], mean, sorted[sorted.length - 1]);
  }
}
