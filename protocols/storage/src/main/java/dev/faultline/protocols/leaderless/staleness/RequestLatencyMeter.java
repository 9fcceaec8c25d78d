package dev.faultline.protocols.leaderless.staleness;

import dev.faultline.figures.Figure;
import dev.faultline.figures.FigureUnit;
import dev.faultline.figures.FigureValue;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Meter;
import dev.faultline.history.Latencies;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;

/** Measures the latency of successful reads and of successful writes, at the clients. */
public final class RequestLatencyMeter implements Meter {
  private static final Figure READ =
      new Figure("readP99", "read latency, p99", FigureUnit.NANOSECONDS);
  private static final Figure WRITE =
      new Figure("writeP99", "write latency, p99", FigureUnit.NANOSECONDS);

  /** The 99th percentile of fewer requests is only their maximum. */
  private static final int MIN_REQUESTS = 100;

  private final Latencies reads = Latencies.fine();
  private final Latencies writes = Latencies.fine();
  private final long from;
  private final long until;

  /** Measures the requests that start in a period. */
  public RequestLatencyMeter(long from, long until) {
    this.from = from;
    this.until = until;
  }

  @Override
  public List<Figure> figures() {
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
    return new Measurements(List.of(p99(READ, reads), p99(WRITE, writes)), List.of(), List.of());
  }

  private static FigureValue p99(Figure figure, Latencies latencies) {
    return latencies.count() < MIN_REQUESTS
        ? new FigureValue.Unmeasured(
            figure, "needs " + MIN_REQUESTS + " successful requests, got " + latencies.count())
        : figure.percentile(99, latencies.percentile(99), latencies.count());
  }
}
