package dev.faultline.protocols.cache.metrics;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Panel;
import dev.faultline.protocols.cache.BackingStoreAdapter;
import dev.faultline.protocols.cache.CacheFact.AnswerSource;
import dev.faultline.protocols.cache.CacheFact.CallFinished;
import dev.faultline.protocols.cache.CacheFact.DatabaseCalled;
import dev.faultline.protocols.cache.CacheFact.LookupStarted;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.work.Period;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Measures how many reads the cache answers, and what reaches the database. */
public final class DatabaseLoadMetricCollector implements MetricCollector {
  private static final long SECOND = 1_000_000_000;
  private static final int MAX_POINTS = 1_000;
  private static final Metric HIT_RATE =
      new Metric("cacheHitRate", "cache hit rate", MetricUnit.SHARE);
  private static final Metric READS =
      new Metric("databaseReads", "database reads", MetricUnit.COUNT);
  private static final Metric PEAK =
      new Metric("peakDatabaseReads", "database reads at the peak", MetricUnit.PER_SECOND);

  private final BackingStoreAdapter store;
  private final Period period;
  private final long bucketNanos;
  private final Series lookups;
  private final Series reads;
  private final Series writes;

  /** The times of the database reads of the last second. */
  private final Deque<Long> window = new ArrayDeque<>();

  /** The unfinished reads that began in the measured period. */
  private final Set<RequestId> measuredLookups = new HashSet<>();

  private long hits;
  private int peak;

  /** Counts events for the chart, which includes the warm-up, and for the figures. */
  private final class Series {
    final long[] buckets = new long[(int) Math.ceilDiv(period.until(), bucketNanos)];
    long measured;

    void add(long time) {
      if (time < period.until()) {
        buckets[(int) (time / bucketNanos)]++;
        measured += period.contains(time) ? 1 : 0;
      }
    }

    Panel.Line line(String name, long end) {
      List<Panel.Point> points = new ArrayList<>();
      for (long from = 0; from < end; from += bucketNanos) {
        double seconds = (double) Math.min(bucketNanos, end - from) / SECOND;
        points.add(new Panel.Point((double) from, buckets[points.size()] / seconds));
      }
      points.add(new Panel.Point((double) end, Double.NaN));
      return new Panel.Line(name, points);
    }
  }

  public DatabaseLoadMetricCollector(BackingStoreAdapter store, Period period) {
    this.store = store;
    this.period = period;
    this.bucketNanos = SECOND * (1 + period.until() / SECOND / MAX_POINTS);
    this.lookups = new Series();
    this.reads = new Series();
    this.writes = new Series();
  }

  @Override
  public List<Metric> metrics() {
    return List.of(HIT_RATE, READS, PEAK);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    switch (fact) {
      case LookupStarted(RequestId id) -> {
        lookups.add(time);
        if (period.contains(time)) {
          measuredLookups.add(id);
        }
      }
      case CallFinished call -> {
        if (measuredLookups.remove(call.id()) && call.source() == AnswerSource.CACHE) {
          hits++;
        }
      }
      case DatabaseCalled call when store.keyWritten(call.operation()).isPresent() ->
          writes.add(time);
      case DatabaseCalled call -> countRead(time);
      default -> {}
    }
  }

  private void countRead(long time) {
    reads.add(time);
    if (period.contains(time)) {
      window.addLast(time);
      while (window.getFirst() <= time - SECOND) {
        window.removeFirst();
      }
      peak = Math.max(peak, window.size());
    }
  }

  @Override
  public Measurements measure(long end) {
    long until = Math.min(end, period.until());
    MetricValue hitRate = HIT_RATE.ratio(hits, lookups.measured, "no read used the cache");
    MetricValue peakRate =
        until - period.from() < SECOND
            ? PEAK.unmeasured("less than a second was measured")
            : PEAK.exactly(peak);
    Panel load =
        new Panel.TimeSeries(
            "Requests",
            MetricUnit.PER_SECOND,
            Stream.of(
                    lookups.line("cache lookups", until),
                    reads.line("database reads", until),
                    writes.line("database writes", until))
                .filter(line -> line.points().stream().anyMatch(point -> point.y() > 0))
                .toList());
    return new Measurements(
        List.of(hitRate, READS.exactly(reads.measured), peakRate), List.of(load));
  }
}
