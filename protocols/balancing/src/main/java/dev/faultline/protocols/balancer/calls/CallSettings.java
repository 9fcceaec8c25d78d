package dev.faultline.protocols.balancer.calls;

import dev.faultline.values.About;
import dev.faultline.values.Capacity;
import dev.faultline.values.Defaults;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import dev.faultline.values.Varied;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How clients, or balancers, make their calls. Each node has its own budget, throttle and breaker.
 */
public record CallSettings(
    @About(
            "How long one attempt is waited for; above 0, at most 24h. Left out, until the request's deadline.")
        Optional<Duration> attemptTimeout,
    @About("Tries again after an attempt has failed.") Optional<RetryPolicy> retries,
    @About("Tries again while an attempt is still open; instead of retries.")
        Optional<HedgingPolicy> hedging,
    @About("Limits retries and hedges to a share of the requests.")
        Optional<RetryBudget.Settings> budget,
    @About("Stops retries and hedges while many attempts fail, as gRPC does.")
        Optional<RetryThrottle.Settings> throttle,
    @About("Fails requests at once while many fail anyway.")
        Optional<CircuitBreaker.Settings> breaker,
    @About("Does a call say how long it is waited for? Otherwise its receiver assumes 15s.")
        boolean propagateDeadline,
    @About(
            "So much earlier is the deadline that a call tells, to leave time for the work and the way back; at most 24h.")
        Duration deadlineMargin)
    implements Varied {

  /** Of one request on one hop. */
  public static final int MOST_ATTEMPTS = 100;

  private static final long ASSUMED_PATIENCE_NANOS = Duration.ofSeconds(15).toNanos();

  /** Each request is sent once. */
  @Defaults
  public static final CallSettings ONCE =
      new CallSettings(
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
    if (attemptTimeout.isPresent()) {
      Require.positive("attemptTimeout", attemptTimeout.get());
      Require.withinADay("attemptTimeout", attemptTimeout.get());
      requireBelow(attemptTimeout.get(), deadlineMargin);
    }
    if (retries.isPresent() && hedging.isPresent()) {
      throw new IllegalArgumentException(
          "hedging: expected either retries or hedging, got both; hedging repeats what fails too");
    }
  }

  private static void requireBelow(Duration attemptTimeout, Duration deadlineMargin) {
    if (deadlineMargin.compareTo(attemptTimeout) >= 0) {
      throw new IllegalArgumentException(
          "deadlineMargin: expected less than the attemptTimeout of "
              + Durations.format(attemptTimeout)
              + ", got "
              + Durations.format(deadlineMargin));
    }
  }

  /** How long an attempt is waited for, when its request has so long left. */
  public long patienceNanos(long leftNanos) {
    return attemptTimeout.isPresent()
        ? Math.min(attemptTimeout.get().toNanos(), leftNanos)
        : leftNanos;
  }

  /** What the receiver of an attempt takes its patience to be. */
  public long toldNanos(long patienceNanos) {
    return propagateDeadline
        ? Math.max(0, patienceNanos - deadlineMargin.toNanos())
        : ASSUMED_PATIENCE_NANOS;
  }

  /** For how long after the faults a caller may still refuse requests. */
  public Duration memory() {
    return breaker.map(CircuitBreaker.Settings::openFor).orElse(Duration.ZERO);
  }

  /**
   * All with a budget and a throttle: without, a campaign would find the storm that it drew. The
   * throttle fills fast, because on a lossy network a slow one may stay empty for good.
   */
  @Override
  public List<CallSettings> variants(List<NodeId> servers) {
    Optional<RetryPolicy> retrying = Optional.of(RetryPolicy.DEFAULT);
    RetryPolicy usual = RetryPolicy.DEFAULT;
    RetryPolicy capped =
        new RetryPolicy(
            usual.attempts(),
            usual.on(),
            usual.backoff(),
            usual.jitter(),
            new Capacity(3),
            RetryPolicy.Target.ANY);
    return List.of(
        restrained(Optional.of(capped), Optional.empty(), Optional.empty()),
        restrained(retrying, Optional.empty(), Optional.empty()),
        restrained(retrying, Optional.empty(), Optional.of(CircuitBreaker.Settings.DEFAULT)),
        restrained(Optional.empty(), Optional.of(HedgingPolicy.DEFAULT), Optional.empty()));
  }

  private CallSettings restrained(
      Optional<RetryPolicy> retrying,
      Optional<HedgingPolicy> hedged,
      Optional<CircuitBreaker.Settings> breaking) {
    return new CallSettings(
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
