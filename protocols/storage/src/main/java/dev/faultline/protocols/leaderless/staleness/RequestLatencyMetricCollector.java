package dev.faultline.protocols.leaderless.staleness;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.history.Latencies;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;

/** Measures the latency of successful reads and of successful writes, at the clients. */
public final class RequestLatencyMetricCollector implements MetricCollector {
  private static final Metric READ =
      new Metric("readP99", "read latency, p99", MetricUnit.NANOSECONDS);
  private static final Metric WRITE =
      new Metric("writeP99", "write latency, p99", MetricUnit.NANOSECONDS);

  /** The 99th percentile of fewer requests is only their maximum. */
  private static final int MIN_REQUESTS = 100;

  private final Latencies reads = Latencies.fine();
  private final Latencies writes = Latencies.fine();
  private final long from;
  private final long until;

  /** Measures the requests that start in a period. */
  public RequestLatencyMetricCollector(long from, long until) {
    this.from = from;
    this.until = until;
  }

  @Override
  public List<Metric> metrics() {
    return List.of(READ, WRITE);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (fact instanceof Answered(boolean isWrite, long nanos)
        && time - nanos >= from
        && time - nanos < until) {
      (isWrite ? writes : reads).add(nanos);
    }
  }

  @Override
  public Measurements measure(long end) {
    return new Measurements(List.of(p99(READ, reads), p99(WRITE, writes)), List.of());
  }

  private static MetricValue p99(Metric figure, Latencies latencies) {
    return latencies.count() < MIN_REQUESTS
        ? figure.unmeasured(
            "needs " + MIN_REQUESTS + " successful requests, got " + latencies.count())
        : figure.percentile(99, latencies.percentile(99), latencies.count());
  }
}
