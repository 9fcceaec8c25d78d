package dev.faultline.protocols.saga;

import dev.faultline.protocols.business.Business;
import dev.faultline.protocols.business.Countermeasure;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.values.About;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Require;
import dev.faultline.values.Shared;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The configuration of orchestrated sagas. */
public record SagaConfig(
    @Shared @About("The participating services, assigned round robin to the servers from n2 on.")
        List<String> services,
    @Shared @About("The steps of each order.") List<Step> steps,
    @Shared
        @About("The initial balance of every resource: money of each customer, stock of each item.")
        long opening,
    @About(
            "Countermeasures for the lack of isolation: semantic-lock waits for resources that"
                + " other orders may return, commutative-update compensates by adding the amount"
                + " instead of restoring the old balance, re-read restores the old balance only if it"
                + " has not changed.")
        List<Countermeasure> isolation,
    @About(
            "How long a step may take before the order is abandoned and compensated; above 0."
                + " On a slow network the default is eight round trips.")
        Duration patience,
    @About(
            "The orchestrator's backoff before it retries a request, first..longest; above 0."
                + " It doubles with each retry. On a slow network the default begins with three round"
                + " trips.")
        DurationRange retry,
    @About("How many times a compensation is attempted before the order is set aside; at least 1.")
        int attempts,
    @About(
            "How long a client waits for a response before it retries; above 0. On a slow"
                + " network the default is twenty round trips.")
        Duration clientRetry,
    @About(SharedSettings.COMPACT_EVERY) Optional<Integer> compactEvery) {
  public static final SagaConfig DEFAULT =
      new SagaConfig(
          Business.SERVICES,
          Business.STEPS,
          Business.OPENING,
          Business.ISOLATION,
          Duration.ofSeconds(1),
          DurationRange.parse("50ms..400ms"),
          3,
          Duration.ofSeconds(1));

  public SagaConfig {
    services = List.copyOf(services);
    steps = List.copyOf(steps);
    isolation = List.copyOf(isolation);
    check(opening, patience, retry, attempts, clientRetry);
    SharedSettings.checkCompactEvery(compactEvery);
  }

  /** Throws {@link IllegalArgumentException} if a setting of either kind of saga is invalid. */
  public static void check(
      long opening, Duration patience, DurationRange retry, int attempts, Duration clientRetry) {
    Require.atLeast(0, "opening", opening);
    Require.positive("patience", patience);
    Require.positive("retry", retry.min());
    Require.atLeast(1, "attempts", attempts);
    Require.positive("clientRetry", clientRetry);
  }

  public SagaConfig(
      List<String> services,
      List<Step> steps,
      long opening,
      List<Countermeasure> isolation,
      Duration patience,
      DurationRange retry,
      int attempts,
      Duration clientRetry) {
    this(
        services,
        steps,
        opening,
        isolation,
        patience,
        retry,
        attempts,
        clientRetry,
        Optional.empty());
  }

  public Business business() {
    return new Business(services, steps, opening);
  }

  /** Returns the defaults for a network with this round-trip time. */
  public static SagaConfig fitting(Duration roundTrip) {
    Duration first = Waits.fitting(DEFAULT.retry.min(), 3, roundTrip);
    Duration longest = Waits.fitting(DEFAULT.retry.max(), 6, roundTrip);
    return new SagaConfig(
        DEFAULT.services,
        DEFAULT.steps,
        DEFAULT.opening,
        DEFAULT.isolation,
        Waits.fitting(DEFAULT.patience, 8, roundTrip),
        new DurationRange(first, longest),
        DEFAULT.attempts,
        Waits.fitting(DEFAULT.clientRetry, 20, roundTrip));
  }
}
