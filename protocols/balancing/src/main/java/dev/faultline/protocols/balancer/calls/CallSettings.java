package dev.faultline.protocols.balancer.calls;

import dev.faultline.values.About;
import dev.faultline.values.Capacity;
import dev.faultline.values.Defaults;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import dev.faultline.values.UnknownKeyHint;
import dev.faultline.values.Varied;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The retry and timeout settings of one hop. Budgets, throttles and breakers are per node. */
@UnknownKeyHint(keys = "proxy_connect_timeout", advice = "set connectTimeout")
public record CallSettings(
    @About(
            "How long an attempt that finds no idle connection waits for a new one, before it fails as refused; above 0, at most 24h. If omitted, attempts need no connection.")
        Optional<Duration> connectTimeout,
    @About(
            "The timeout of one attempt; above 0, at most 24h. If omitted, an attempt waits until the request's deadline.")
        Optional<Duration> attemptTimeout,
    @About("The retry policy for failed attempts.") Optional<RetryPolicy> retries,
    @About(
            "Hedging: sends another attempt while one is still in flight. An alternative to retries.")
        Optional<HedgingPolicy> hedging,
    @About("A retry budget: limits retries and hedges to a share of the requests.")
        Optional<RetryBudget.Settings> budget,
    @About("Retry throttling as in gRPC: stops retries and hedges while many attempts fail.")
        Optional<RetryThrottle.Settings> throttle,
    @About("A circuit breaker: fails requests immediately while the failure rate is high.")
        Optional<CircuitBreaker.Settings> breaker,
    @About("Whether a call carries its deadline. Otherwise the receiver assumes 15s.")
        boolean propagateDeadline,
    @About(
            "The time that is subtracted from the propagated deadline to allow for the work and the response; at most 24h.")
        Duration deadlineMargin)
    implements Varied {
  /** The maximum number of attempts of one request on one hop. */
  public static final int MOST_ATTEMPTS = 100;

  private static final long DEFAULT_TIMEOUT_NANOS = Duration.ofSeconds(15).toNanos();

  /** The default: each request is sent once, without retries or hedging. */
  @Defaults
  public static final CallSettings ONCE =
      new CallSettings(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          /* propagateDeadline= */ true,
          Duration.ZERO);

  public CallSettings {
    Require.withinADay("deadlineMargin", deadlineMargin);
    if (connectTimeout.isPresent()) {
      Require.positive("connectTimeout", connectTimeout.get());
      Require.withinADay("connectTimeout", connectTimeout.get());
    }
    if (attemptTimeout.isPresent()) {
      Require.positive("attemptTimeout", attemptTimeout.get());
      Require.withinADay("attemptTimeout", attemptTimeout.get());
      if (deadlineMargin.compareTo(attemptTimeout.get()) >= 0) {
        throw new IllegalArgumentException(
            "deadlineMargin: expected less than the attemptTimeout of "
                + Durations.format(attemptTimeout.get())
                + ", got "
                + Durations.format(deadlineMargin));
      }
    }
    if (retries.isPresent() && hedging.isPresent()) {
      throw new IllegalArgumentException(
          "hedging: expected either 'retries' or 'hedging', got both; hedging also retries failed attempts");
    }
  }

  /** Returns the timeout of an attempt, given the time until the request's deadline. */
  public long timeoutNanos(long leftNanos) {
    return attemptTimeout.isPresent()
        ? Math.min(attemptTimeout.get().toNanos(), leftNanos)
        : leftNanos;
  }

  /** Returns the timeout that is propagated to the receiver of an attempt. */
  public long toldNanos(long timeoutNanos) {
    return propagateDeadline
        ? Math.max(0, timeoutNanos - deadlineMargin.toNanos())
        : DEFAULT_TIMEOUT_NANOS;
  }

  /** Returns how long an open circuit breaker may still reject requests after the faults end. */
  public Duration memory() {
    return breaker.map(CircuitBreaker.Settings::openFor).orElse(Duration.ZERO);
  }

  /**
   * Returns the settings that a campaign may draw. All have a retry budget and a throttle, to avoid
   * retry storms. The throttle refills fast, or it could stay empty forever on a lossy network.
   */
  @Override
  public List<CallSettings> variants(List<NodeId> servers) {
    Optional<RetryPolicy> retrying = Optional.of(RetryPolicy.DEFAULT);
    RetryPolicy defaults = RetryPolicy.DEFAULT;
    RetryPolicy capped =
        new RetryPolicy(
            defaults.attempts(),
            defaults.on(),
            defaults.backoff(),
            defaults.jitter(),
            new Capacity(3),
            RetryPolicy.Target.ANY);
    return List.of(
        withRetryLimits(Optional.of(capped), Optional.empty(), Optional.empty()),
        withRetryLimits(retrying, Optional.empty(), Optional.empty()),
        withRetryLimits(retrying, Optional.empty(), Optional.of(CircuitBreaker.Settings.DEFAULT)),
        withRetryLimits(Optional.empty(), Optional.of(HedgingPolicy.DEFAULT), Optional.empty()));
  }

  private CallSettings withRetryLimits(
      Optional<RetryPolicy> retrying,
      Optional<HedgingPolicy> hedged,
      Optional<CircuitBreaker.Settings> breaking) {
    return new CallSettings(
        connectTimeout,
        attemptTimeout,
        retrying,
        hedged,
        Optional.of(RetryBudget.Settings.DEFAULT),
        Optional.of(new RetryThrottle.Settings(10, 1)),
        breaking,
        propagateDeadline,
        deadlineMargin);
  }
}
