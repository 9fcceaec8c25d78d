package dev.faultline.protocols.services.monitoring;

import dev.faultline.protocols.services.ServicesMessage.Metrics;
import dev.faultline.protocols.services.ServicesMessage.Scrape;
import dev.faultline.protocols.services.config.MonitoringSpec;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.values.NodeId;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The targets of one service, and the history of their counters.
 *
 * <p>A window that reaches back before the start of this process is filled with error-free traffic
 * at the rate that its targets had then, so that a later surge is not copied into the past.
 * Otherwise a short run would page much sooner than a real system, whose windows are full.
 */
final class ScrapeJob {

  private final long startNanos;
  private final long intervalNanos;
  private final long timeoutNanos;
  private final int counters;
  private final CounterHistory history;
  private final SequencedMap<NodeId, ScrapeTarget> targets = new LinkedHashMap<>();

  /** The sum of the initial targets' request rates, per nanosecond. */
  private double rateBeforeStart;

  /** Since when a target has existed. */
  enum Origin {
    /** Its counters are known to be 0 at time 0. */
    TIME_ZERO,
    /** It is older than this process. */
    BEFORE_START,
    AFTER_START
  }

  /** The result of the latest scrape that has ended. */
  private enum Health {
    UNKNOWN,
    UP,
    DOWN
  }

  private static final class ScrapeTarget {
    private final Origin origin;
    private boolean hasInitialRate;
    private long observedSince;
    private long scrapes;
    private long scrapedNanos;
    private boolean isAwaited;
    private Health health = Health.UNKNOWN;
    private long @Nullable [] sample;
    private long sampleNanos;
    private long requests;
    private double rate;

    ScrapeTarget(Origin origin) {
      this.origin = origin;
    }
  }

  ScrapeJob(ResolvedCallGraph plan, List<AlertingRule> rules, long now, Duration firstEvaluation) {
    MonitoringSpec spec = plan.config().monitoring().orElseThrow();
    this.startNanos = now;
    this.intervalNanos = spec.scrapeInterval().toNanos();
    this.timeoutNanos = spec.effectiveScrapeTimeout().toNanos();
    this.counters = Metrics.FIRST_LATENCY_BOUND + plan.latencyBounds().size();
    long bucket =
        rules.stream()
            .flatMap(rule -> rule.windows().stream())
            .map(window -> BigInteger.valueOf(window.toNanos()))
            .reduce(BigInteger.valueOf(spec.evaluationInterval().toNanos()), BigInteger::gcd)
            .longValueExact();
    long origin = now + firstEvaluation.minus(spec.evaluationInterval().multipliedBy(2)).toNanos();
    this.history = new CounterHistory(origin, bucket, counters);
  }

  void add(NodeId name, Origin origin) {
    ScrapeTarget target = new ScrapeTarget(origin);
    if (origin == Origin.TIME_ZERO) {
      target.sample = new long[counters];
      target.health = Health.UP;
    }
    target.observedSince = startNanos;
    target.sampleNanos = startNanos;
    targets.put(name, target);
  }

  void remove(NodeId name) {
    targets.remove(name);
  }

  Scrape nextScrape(NodeId name, long now) {
    ScrapeTarget target = Objects.requireNonNull(targets.get(name));
    if (target.isAwaited) {
      target.health = Health.DOWN;
    }
    target.isAwaited = true;
    target.scrapedNanos = now;
    return new Scrape(++target.scrapes);
  }

  void refused(NodeId name, long number) {
    ScrapeTarget target = Objects.requireNonNull(targets.get(name));
    if (number == target.scrapes && target.isAwaited) {
      target.isAwaited = false;
      target.health = Health.DOWN;
    }
  }

  /** Stores a response, unless it is late. A counter that has fallen was reset by a restart. */
  void scraped(NodeId name, Metrics metrics, long now) {
    ScrapeTarget target = Objects.requireNonNull(targets.get(name));
    if (metrics.number() != target.scrapes || !target.isAwaited || hasTimedOut(target, now)) {
      return;
    }
    long[] sample = metrics.counters().stream().mapToLong(Long::longValue).toArray();
    long[] before = target.sample;
    if (before != null) {
      long[] increases = new long[counters];
      Arrays.setAll(increases, i -> sample[i] >= before[i] ? sample[i] - before[i] : sample[i]);
      history.add(target.sampleNanos, increases);
      target.requests += increases[Metrics.TOTAL];
    } else {
      target.observedSince = now;
    }
    if (target.origin != Origin.AFTER_START) {
      double rate = rateAtStart(target, metrics, now);
      rateBeforeStart += rate - target.rate;
      target.rate = rate;
    }
    target.isAwaited = false;
    target.health = Health.UP;
    target.sample = sample;
    target.sampleNanos = target.scrapedNanos;
  }

  /**
   * Until a process has an estimate, and after a restart of the monitor, the mean so far has to do.
   */
  private double rateAtStart(ScrapeTarget target, Metrics metrics, long now) {
    if (target.origin == Origin.TIME_ZERO && metrics.initialRate() > 0) {
      target.hasInitialRate = true;
      return metrics.initialRate();
    }
    return target.hasInitialRate
        ? target.rate
        : (double) target.requests / (double) Math.max(1, now - target.observedSince);
  }

  private boolean hasTimedOut(ScrapeTarget target, long now) {
    return target.isAwaited && now - target.scrapedNanos > timeoutNanos;
  }

  /** Returns the share of the scraped targets whose latest scrape has failed; NaN without any. */
  double shareDown(long now) {
    List<Health> results =
        targets.values().stream()
            .map(target -> hasTimedOut(target, now) ? Health.DOWN : target.health)
            .toList();
    int down = Collections.frequency(results, Health.DOWN);
    return (double) down / (down + Collections.frequency(results, Health.UP));
  }

  /** Returns the sum of some counters as a share of the requests in a window; NaN without any. */
  double ratio(List<Integer> bad, Duration window, long now) {
    long from = now - window.toNanos();
    // The first sample of a window comes half an interval after its start, on average.
    double earlier = rateBeforeStart * (double) Math.max(0, startNanos - from - intervalNanos / 2);
    return (double) bad.stream().mapToLong(counter -> history.increaseAfter(from, counter)).sum()
        / ((double) history.increaseAfter(from, Metrics.TOTAL) + earlier);
  }
}
