package dev.faultline.protocols.tcc;

import dev.faultline.protocols.business.Business;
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

/** The configuration of try-confirm-cancel. */
public record TccConfig(
    @Shared @About("The participating services, assigned round robin to the servers from n2 on.")
        List<String> services,
    @Shared
        @About(
            "The steps of each order, which are reserved in parallel and then confirmed or"
                + " cancelled; after, pivot and undoFails have no effect here.")
        List<Step> steps,
    @Shared
        @About("The initial balance of every resource: money of each customer, stock of each item.")
        long opening,
    @About(
            "How long a service may take to reserve before the order is cancelled; above 0. On"
                + " a slow network the default is eight round trips.")
        Duration patience,
    @About(
            "The coordinator's backoff before it retries a request, first..longest; above 0. It"
                + " doubles with each retry. On a slow network the default begins with three round"
                + " trips.")
        DurationRange retry,
    @About(
            "How long a service holds a reservation before it asks for the outcome of the"
                + " order, and between such inquiries; above 0. On a slow network the default is"
                + " twelve round trips.")
        Duration expires,
    @About(
            "How long a client waits for a response before it retries; above 0. On a slow"
                + " network the default is twelve round trips.")
        Duration clientRetry,
    @About(SharedSettings.COMPACT_EVERY) Optional<Integer> compactEvery) {
  public static final TccConfig DEFAULT =
      new TccConfig(
          Business.SERVICES,
          Business.AT_ONCE,
          Business.OPENING,
          Duration.ofSeconds(1),
          DurationRange.parse("50ms..400ms"),
          Duration.ofSeconds(2),
          Duration.ofSeconds(1));

  public TccConfig {
    services = List.copyOf(services);
    steps = List.copyOf(steps);
    Require.atLeast(0, "opening", opening);
    Require.positive("patience", patience);
    Require.positive("retry", retry.min());
    Require.positive("expires", expires);
    Require.positive("clientRetry", clientRetry);
    SharedSettings.checkCompactEvery(compactEvery);
  }

  public TccConfig(
      List<String> services,
      List<Step> steps,
      long opening,
      Duration patience,
      DurationRange retry,
      Duration expires,
      Duration clientRetry) {
    this(services, steps, opening, patience, retry, expires, clientRetry, Optional.empty());
  }

  public Business business() {
    return new Business(services, steps, opening);
  }

  /** Returns the defaults for a network with this round-trip time. */
  public static TccConfig fitting(Duration roundTrip) {
    Duration first = Waits.fitting(DEFAULT.retry.min(), 3, roundTrip);
    Duration longest = Waits.fitting(DEFAULT.retry.max(), 6, roundTrip);
    return new TccConfig(
        DEFAULT.services,
        DEFAULT.steps,
        DEFAULT.opening,
        Waits.fitting(DEFAULT.patience, 8, roundTrip),
        new DurationRange(first, longest),
        Waits.fitting(DEFAULT.expires, 12, roundTrip),
        Waits.fitting(DEFAULT.clientRetry, 12, roundTrip));
  }
}
