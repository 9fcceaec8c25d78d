package dev.faultline.metrics;

import dev.faultline.figures.MetricUnit;
import java.util.List;

/** The gate {@code staleness}, on the metrics of {@link StalenessCollector}. */
public record StalenessThresholdAlias() implements MetricThresholdAlias {
  @Override
  public String key() {
    return StalenessReportSection.NAME;
  }

  @Override
  public String about() {
    return "A limit on the age of stale reads, or on their share of all reads.";
  }

  @Override
  public String what() {
    return "one limit such as { p99: \"< 200ms\" } or { share: \"< 1%\" }";
  }

  @Override
  public String absence() {
    return "cannot measure staleness with this workload: staleness needs reads that can be traced to writes, such as those of the service 'kv'";
  }

  @Override
  public List<Limit> limits() {
    return List.of(
        age("p50"),
        age("p99"),
        age("max"),
        new Limit(
            "share",
            MetricUnit.SHARE,
            "The limit on the share of reads that are stale.",
            List.of()));
  }

  private static Limit age(String key) {
    return new Limit(
        key, MetricUnit.NANOSECONDS, "The limit on the age of stale reads.", List.of());
  }

  @Override
  public boolean readsHistory() {
    return true;
  }
}
