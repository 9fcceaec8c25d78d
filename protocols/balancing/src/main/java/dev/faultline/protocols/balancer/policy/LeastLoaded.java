package dev.faultline.protocols.balancer.policy;

import dev.faultline.values.Capacity;
import java.time.Duration;
import java.util.function.ToDoubleFunction;

/**
 * The server that last reported the least load. What it was sent since does not count: the bulletin
 * board of Mitzenmacher, "How Useful Is Old Information?", TPDS 2000.
 */
final class LeastLoaded implements Policy {
  /** A server that died idle must not look idle for good. */
  private static final int PERIODS_VALID = 3;

  private final long validNanos;
  private final Capacity choices;
  private final PerHost<Posted> board = new PerHost<>(Posted::new);

  private static final class Posted {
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
    ToDoubleFunction<Host> load = host -> load(board.of(host), now);
    return choices.isUnlimited() ? pick.least(load) : pick.leastOf(choices.most(), load);
  }

  private double load(Posted posted, long now) {
    return now - posted.atNanos > validNanos ? Double.POSITIVE_INFINITY : posted.load;
  }

  @Override
  public void reported(Host host, double load, long nowNanos) {
    Posted posted = board.of(host);
    posted.load = load;
    posted.atNanos = nowNanos;
  }
}
