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

/** How try-confirm-cancel is set up. */
public record TccConfig(
    @Shared
        @About(
            "The services that take part, n2 onwards; round again where there are fewer servers.")
        List<String> services,
    @Shared
        @About(
            "What is reserved for each order, all at once, and then confirmed or cancelled; after,"
                + " pivot and sticks mean nothing here.")
        List<Step> steps,
    @Shared
        @About("What there is of everything at first: money of each customer, pieces of each item.")
        long opening,
    @About(
            "How long a service may take to reserve before the order is cancelled; above 0. On a"
                + " slow network the default is eight round trips.")
        Duration patience,
    @About(
            "How long the coordinator waits before it asks a service again, first..longest; above"
                + " 0. Each pause is twice as long as the one before. On a slow network the default"
                + " begins with three round trips.")
        DurationRange retry,
    @About(
            "How long a service holds a reservation before it asks how the order ended, and asks"
                + " again; above 0. On a slow network the default is twelve round trips.")
        Duration expires,
    @About(
            "How long a client waits for an answer before it asks again; above 0. On a slow network"
                + " the default is twelve round trips.")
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

  /** Creates a configuration without compaction. */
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

  /** What is done for orders, and not how. */
  public Business business() {
    return new Business(services, steps, opening);
  }

  /** The default on a network with such round trips. */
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
