package dev.faultline.family.services.importer;

import dev.faultline.family.services.importer.traces.ObservedCallGraph.Endpoint;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.values.Durations;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.IntStream;

/** Splits the self time of a traced endpoint into {@code cpu} and {@code wait}. */
final class SpanSelfTimeSplitter {

  private static final long MAX_CPU_NANOS = 1_000_000;

  /** The 99th percentile of the standard normal distribution. */
  private static final double Z_99 = 2.326;

  /** The share by which the mean of a fitted distribution may differ from that of the spans. */
  private static final double TOLERANCE = 0.05;

  /** A wider lognormal distribution has much of its mean beyond the slowest span. */
  private static final double MAX_SIGMA = 1.5;

  private static final int MAX_EMPIRICAL = 100;

  private SpanSelfTimeSplitter() {}

  static String cpu(Endpoint endpoint) {
    return format(cpuNanos(endpoint));
  }

  private static long cpuNanos(Endpoint endpoint) {
    return Math.min(MAX_CPU_NANOS, endpoint.selfNanos(50) / 10);
  }

  /** Prefers a short form, if it keeps the mean, which decides how many threads are busy. */
  static Tree waitTime(Endpoint endpoint) {
    long cpu = cpuNanos(endpoint);
    List<Long> waits = endpoint.selfNanos().stream().map(self -> Math.max(0, self - cpu)).toList();
    long median = endpoint.selfNanos(50) - cpu;
    long p99 = endpoint.selfNanos(99) - cpu;
    double sigma = median == 0 ? 0 : StrictMath.log((double) p99 / median) / Z_99;
    double mean = mean(waits);
    // A fitted tail would change the share of the requests that outlast a timeout.
    if (!endpoint.hasTimeouts()
        && sigma <= MAX_SIGMA
        && Math.abs(median * StrictMath.exp(sigma * sigma / 2) - mean) <= TOLERANCE * mean) {
      return format(median).equals(format(p99))
          ? Tree.text(format(median))
          : Tree.mapping(
              "lognormal",
              new MappingBuilder().put("median", format(median)).put("p99", format(p99)).build());
    }
    int groups = Math.min(waits.size(), MAX_EMPIRICAL);
    List<String> means =
        IntStream.range(0, groups)
            .mapToObj(group ->
                format(
                    Math.round(
                        mean(
                            waits.subList(
                                group * waits.size() / groups,
                                (group + 1) * waits.size() / groups)))))
            .toList();
    return Tree.mapping("empirical", MappingBuilder.texts(means));
  }

  private static double mean(List<Long> values) {
    return values.stream().mapToDouble(Long::doubleValue).average().orElse(0);
  }

  /** Rounds to three significant digits. */
  static String format(long nanos) {
    return Durations.format(
        new BigDecimal(ImportedScenarioFormatter.rounded((double) nanos)).longValue());
  }
}
