package dev.faultline.metrics;

import dev.faultline.consistency.Staleness;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricAlias;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.values.NumberFormats;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/** Presents {@link Staleness} as metrics, a row of the summary and a JSON member. */
public final class StalenessReportSection {
  static final String NAME = "staleness";
  private static final MetricAlias ALIAS = MetricAlias.of(NAME);
  private static final MetricAlias LISTED =
      ALIAS.listed(MetricAlias.Listing.ALWAYS, "share and age of stale reads");
  private static final Metric SHARE =
      new Metric("share", "share of stale reads", MetricUnit.SHARE)
          .aliased(LISTED.inColumn("stale_reads_percent"));
  private static final Metric P50 = age("p50", ALIAS);
  private static final Metric P99 = age("p99", LISTED);
  private static final Metric MAX = age("max", LISTED);
  static final List<Metric> METRICS = List.of(SHARE, P50, P99, MAX);

  private record Format(Staleness staleness, boolean hasTimestamps)
      implements MetricReportSection.Format {
    @Override
    public List<MetricReportSection.Row> rows() {
      return List.of(
          MetricReportSection.Row.sentences(NAME, List.of(text(staleness, hasTimestamps))));
    }

    @Override
    public Map<String, Object> json() {
      return Map.of(NAME, StalenessReportSection.json(staleness, hasTimestamps));
    }
  }

  private StalenessReportSection() {}

  private static Metric age(String statistic, MetricAlias alias) {
    return new Metric(statistic, statistic + " age of stale reads", MetricUnit.NANOSECONDS)
        .aliased(alias.inColumn(NAME + "_" + statistic + "_ms"));
  }

  /** Returns the section of a history with reads; without timestamps it shows no ages. */
  public static MetricReportSection of(Staleness staleness, boolean hasTimestamps) {
    return MetricReportSection.of(hasTimestamps ? values(staleness) : List.of())
        .at(MetricReportSection.Position.OPERATIONS)
        .withFormat(new Format(staleness, hasTimestamps))
        .withDetails(staleness);
  }

  /** Returns a section that only tells gates why they are undecided, and adds no column. */
  static MetricReportSection unmeasured(String reason) {
    return MetricReportSection.of(
        METRICS.stream().map(metric -> metric.aliased(ALIAS).unmeasured(reason)).toList());
  }

  private static List<MetricValue> values(Staleness staleness) {
    long reads = staleness.reads();
    Staleness.Quantiles age = staleness.ageNanos();
    String stale =
        staleness.staleReads()
            + " of "
            + reads
            + " reads were stale"
            + (staleness.unmeasuredReads() == 0
                ? ""
                : " (" + staleness.unmeasuredReads() + " more could not be measured)");
    return List.of(
        SHARE
            .exactly(staleness.staleShare())
            .withSample(reads, "reads")
            .withStatement(
                stale + ": " + ThresholdResultBuilder.share(staleness.staleReads(), reads)),
        ageValue(P50.percentile(50, age.p50(), reads), reads, stale),
        ageValue(P99.percentile(99, age.p99(), reads), reads, stale),
        ageValue(MAX.exactly(age.max()), reads, stale));
  }

  private static MetricValue ageValue(MetricValue age, long reads, String stale) {
    String time = ThresholdResultBuilder.time((long) age.amount());
    return age.withSample(reads, "reads")
        .withStatement(stale + ", with a " + age.metric().key() + " age of " + time);
  }

  private static String text(Staleness staleness, boolean hasTimestamps) {
    Staleness.Quantiles age = staleness.ageNanos();
    String lag =
        hasTimestamps
            ? "p50 "
                + NumberFormats.duration(age.p50())
                + " · p99 "
                + NumberFormats.duration(age.p99())
                + " · max "
                + NumberFormats.duration(age.max())
            : "at most " + NumberFormats.count(staleness.versions().max(), "version");
    return NumberFormats.count(staleness.staleReads())
        + " of "
        + NumberFormats.count(staleness.reads(), "read")
        + " stale"
        + (staleness.staleReads() == 0 ? "" : ", by " + lag)
        + (staleness.unmeasuredReads() == 0
            ? ""
            : " · " + NumberFormats.count(staleness.unmeasuredReads()) + " more not measured");
  }

  private static Map<String, Object> json(Staleness staleness, boolean hasTimestamps) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("reads", staleness.reads());
    json.put("staleReads", staleness.staleReads());
    json.put("unmeasuredReads", staleness.unmeasuredReads());
    if (hasTimestamps) {
      json.put("ageMillis", json(staleness.ageNanos(), Duration::ofNanos));
    }
    json.put("versions", json(staleness.versions(), Long::valueOf));
    return json;
  }

  private static Map<String, Object> json(Staleness.Quantiles values, LongFunction<Object> unit) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("p50", unit.apply(values.p50()));
    json.put("p99", unit.apply(values.p99()));
    json.put("max", unit.apply(values.max()));
    return json;
  }
}
