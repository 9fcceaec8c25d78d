package dev.faultline.protocols.leaderless.staleness;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Panel;
import dev.faultline.protocols.leaderless.QuorumDiagnostics;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Measures t-visibility (Bailis et al., "Probabilistically Bounded Staleness for Practical Partial
 * Quorums", VLDB 2012): the share of fresh reads among those that start t after a write's
 * acknowledgement.
 */
public final class ReadFreshnessMetricCollector implements MetricCollector {
  private static final Metric AT_ZERO =
      new Metric("freshAtZero", "fresh at t = 0", MetricUnit.SHARE);
  private static final Metric TIME_TO_FRESH =
      new Metric("timeToFresh", "t for 99.9 % fresh", MetricUnit.NANOSECONDS);

  private static final double STALE_TARGET = 0.001;

  /** With this many reads, the standard error of a share is at most 1.6 points. */
  private static final int MIN_READS_FOR_SHARE = 1_000;

  /** Of this many reads, ten are stale at the target. */
  private static final int MIN_READS_FOR_TARGET = 10_000;

  private final NavigableMap<Long, Tally> byDelay = new TreeMap<>();
  private final long from;
  private final long until;
  private long failed;

  /** Counts the reads that end in a period. The delays include 0. */
  public ReadFreshnessMetricCollector(List<Duration> delays, long from, long until) {
    delays.forEach(delay -> byDelay.put(delay.toNanos(), new Tally(delay.toNanos())));
    this.from = from;
    this.until = until;
  }

  @Override
  public List<Metric> metrics() {
    return List.of(AT_ZERO, TIME_TO_FRESH);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (fact instanceof Probed(long delay, Probed.Result result) && time >= from && time < until) {
      Tally tally = Objects.requireNonNull(byDelay.get(delay));
      switch (result) {
        case FRESH -> tally.fresh++;
        case STALE -> tally.stale++;
        case FAILED -> failed++;
      }
    }
  }

  @Override
  public Measurements measure(long end) {
    Measurements measured = new Measurements(List.of(freshAtZero(), timeToFresh()), curve());
    long probes = failed + byDelay.values().stream().mapToLong(Tally::reads).sum();
    if ((double) failed <= STALE_TARGET * (double) probes) {
      return measured;
    }
    String text =
        "freshness leaves out the probe reads that failed: "
            + NumberFormats.count(failed)
            + " of "
            + NumberFormats.count(probes);
    return measured.withDiagnostics(List.of(QuorumDiagnostics.FAILED_PROBES.of(text)));
  }

  private MetricValue freshAtZero() {
    Tally first = byDelay.firstEntry().getValue();
    return first.reads() < MIN_READS_FOR_SHARE
        ? tooFewReads(AT_ZERO, first, MIN_READS_FOR_SHARE)
        : AT_ZERO.exactly(first.freshShare());
  }

  /** Finds the time from which all delays meet the target. */
  private MetricValue timeToFresh() {
    Tally later = null;
    for (Tally tally : byDelay.reversed().values()) {
      if (tally.reads() < MIN_READS_FOR_TARGET) {
        return tooFewReads(TIME_TO_FRESH, tally, MIN_READS_FOR_TARGET);
      }
      if (tally.staleShare() > STALE_TARGET) {
        if (later == null) {
          return TIME_TO_FRESH.atLeast(tally.delay, "freshnessProbe has no longer delay");
        }
        return TIME_TO_FRESH.exactly(crossing(tally, later));
      }
      later = tally;
    }
    return TIME_TO_FRESH.exactly(0);
  }

  /** Interpolates the stale share as an exponential decay. A count of zero is taken as a half. */
  private static double crossing(Tally earlier, Tally later) {
    double above = earlier.staleShare();
    double below = Math.max(0.5, (double) later.stale) / (double) later.reads();
    double fraction = StrictMath.log(above / STALE_TARGET) / StrictMath.log(above / below);
    return Math.rint((double) earlier.delay + fraction * (double) (later.delay - earlier.delay));
  }

  private List<Panel> curve() {
    List<Panel.Point> points =
        byDelay.values().stream()
            .filter(tally -> tally.reads() >= MIN_READS_FOR_SHARE)
            .map(tally -> new Panel.Point((double) tally.delay, tally.freshShare()))
            .toList();
    return points.isEmpty()
        ? List.of()
        : List.of(
            new Panel.Curve(
                "Fresh reads",
                "time since the write's acknowledgement",
                MetricUnit.NANOSECONDS,
                MetricUnit.SHARE,
                points));
  }

  private static MetricValue tooFewReads(Metric figure, Tally tally, int needed) {
    return figure.unmeasured(
        "needs "
            + MetricUnit.COUNT.format(needed)
            + " probe reads at t = "
            + MetricUnit.NANOSECONDS.format((double) tally.delay)
            + ", got "
            + MetricUnit.COUNT.format((double) tally.reads()));
  }

  /** The answered reads at one delay. */
  private static final class Tally {
    private final long delay;
    private long fresh;
    private long stale;

    Tally(long delay) {
      this.delay = delay;
    }

    long reads() {
      return fresh + stale;
    }

    double freshShare() {
      return (double) fresh / (double) reads();
    }

    double staleShare() {
      return (double) stale / (double) reads();
    }
  }
}
