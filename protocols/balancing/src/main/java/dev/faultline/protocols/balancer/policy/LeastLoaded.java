package dev.faultline.protocols.balancer.policy;

import dev.faultline.values.Capacity;
import java.time.Duration;
import java.util.function.ToDoubleFunction;

/**
 * Picks the server with the lowest reported load, ignoring requests sent since the report: the
 * bulletin board of Mitzenmacher, "How Useful Is Old Information?", TPDS 2000.
 */
final class LeastLoaded implements Policy {
  /** Reports expire, so that a server that crashed while idle does not look idle forever. */
  private static final int PERIODS_VALID = 3;

  private final long validNanos;
  private final Capacity choices;
  private final PerHost<Report> reports = new PerHost<>(Report::new);

  private static final class Report {
    private double load = Double.POSITIVE_INFINITY;
    private long atNanos;
  }

  LeastLoaded(Duration period, Capacity choices) {
    this.validNanos = PERIODS_VALID * period.toNanos();
    this.choices = choices;
  }

  @Override
  public Host pick(Pick pick) {
    long now = pick.nowNanos();
    ToDoubleFunction<Host> load = host -> load(reports.of(host), now);
    return choices.isUnlimited() ? pick.least(load) : pick.leastOf(choices.most(), load);
  }

  private double load(Report report, long now) {
    return now - report.atNanos > validNanos ? Double.POSITIVE_INFINITY : report.load;
  }

  @Override
  public void reported(Host host, double load, long nowNanos) {
    Report report = reports.of(host);
    report.load = load;
    report.atNanos = nowNanos;
  }
}
