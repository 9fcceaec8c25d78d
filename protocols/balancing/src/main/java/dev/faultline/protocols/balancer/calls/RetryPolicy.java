package dev.faultline.protocols.balancer.calls;

import dev.faultline.protocols.balancer.policy.Status;
import dev.faultline.values.About;
import dev.faultline.values.Capacity;
import dev.faultline.values.Defaults;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/** What is retried, how often, and the backoff (gRPC A6, "Retry Policy Capabilities"). */
public record RetryPolicy(
    @About("The maximum number of attempts, including the first; 1 to 100.") int attempts,
    @About(
            "The failure types that are retried; rejected includes refused. After a timeout or a reset the request may be executed twice.")
        List<Failure> on,
    @About("The initial and the maximum backoff, which doubles with each retry. At most 24h.")
        DurationRange backoff,
    @About("How the backoff is randomized.") Jitter jitter,
    @About(
            "How many requests of a node may be retrying at once, including those in backoff; at least 1. Envoy's max_retries, 3 by default there.")
        Capacity maxConcurrent,
    @About(
            "Where a retry goes: to a host that the request has not tried, or to any that the policy picks, as in Envoy without a host predicate. With previous-hosts, as in Envoy, the policy picks once more if its first pick was tried.")
        Target host) {

  @Defaults
  public static final RetryPolicy DEFAULT =
      new RetryPolicy(
          3,
          List.of(Failure.values()),
          new DurationRange(Duration.ofMillis(25), Duration.ofMillis(250)),
          Jitter.FULL);

  public enum Target {
    UNTRIED,
    ANY,
    /** Envoy's {@code previous_hosts}: one more pick if the first is a tried host. */
    PREVIOUS_HOSTS
  }

  public enum Failure {
    ERROR,
    /**
     * The attempt was rejected by a full queue or a circuit breaker, or for lack of a healthy host.
     * In a list of failures, this also covers {@link #REFUSED}.
     */
    REJECTED,
    TIMEOUT,
    /**
     * The host's process is down or shutting down, or the connect timeout has passed, so the
     * request was not executed.
     */
    REFUSED,
    /** The connection broke while the attempt was open, so it may have been executed. */
    RESET;

    public boolean isAmong(List<Failure> listed) {
      return listed.contains(this) || (this == REFUSED && listed.contains(REJECTED));
    }
  }

  /** The kinds of jitter, from Brooker, "Exponential Backoff And Jitter". */
  public enum Jitter {
    NONE,
    /** A random delay between 0 and the backoff. */
    FULL,
    /** A random delay between half the backoff and the full backoff. */
    EQUAL,
    /** A random delay between the initial backoff and three times the previous delay. */
    DECORRELATED,
    /** A random delay between 80% and 120% of the backoff, as in gRPC A6. */
    PROPORTIONAL
  }

  public RetryPolicy {
    on = List.copyOf(on);
    Require.between("attempts", attempts, 1, CallSettings.MOST_ATTEMPTS);
    Require.withinADay("backoff", backoff.max());
    Require.atLeast(1, "maxConcurrent", maxConcurrent.most());
    if (on.isEmpty()) {
      throw new IllegalArgumentException(
          "on: must list at least one of error, rejected, timeout, refused and reset");
    }
    if (backoff.min().isZero() && !backoff.max().isZero()) {
      throw new IllegalArgumentException(
          "backoff: an initial backoff of 0s never grows; expected 0s alone or a range such as 25ms..250ms");
    }
  }

  /** Creates a policy that retries on untried hosts and does not limit concurrent retries. */
  public RetryPolicy(int attempts, List<Failure> on, DurationRange backoff, Jitter jitter) {
    this(attempts, on, backoff, jitter, Capacity.UNLIMITED, Target.UNTRIED);
  }

  public boolean retries(Status status) {
    return switch (status) {
      case OK -> false;
      case ERROR -> on.contains(Failure.ERROR);
      case REJECTED -> on.contains(Failure.REJECTED);
      case TIMED_OUT -> on.contains(Failure.TIMEOUT);
    };
  }

  /** Returns the backoff before a retry, numbered from 1, given the previous backoff or 0. */
  public long pauseNanos(int retry, long lastNanos, RandomGenerator random) {
    long first = backoff.min().toNanos();
    long longest = backoff.max().toNanos();
    long doubled = (long) Math.min(StrictMath.scalb((double) first, retry - 1), (double) longest);
    return switch (jitter) {
      case NONE -> doubled;
      case FULL -> between(0, doubled, random);
      case EQUAL -> between(doubled / 2, doubled, random);
      case PROPORTIONAL -> between(doubled - doubled / 5, doubled + doubled / 5, random);
      case DECORRELATED ->
          Math.min(longest, between(first, 3 * Math.max(first, lastNanos), random));
    };
  }

  private static long between(long least, long most, RandomGenerator random) {
    return least + (long) (random.nextDouble() * (double) (most - least));
  }
}
