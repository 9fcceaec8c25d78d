package dev.faultline.protocols.choreography;

import dev.faultline.protocols.business.Business;
import dev.faultline.protocols.business.Countermeasure;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.protocols.saga.SagaConfig;
import dev.faultline.values.About;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Shared;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** How choreographed sagas are set up. */
public record ChoreographyConfig(
    @Shared
        @About(
            "The services that take part, n2 onwards; round again where there are fewer servers.")
        List<String> services,
    @Shared @About("What is done for each order, step by step.") List<Step> steps,
    @Shared
        @About("What there is of everything at first: money of each customer, pieces of each item.")
        long opening,
    @About(
            "What is done about orders that see each other half done: semantic-lock waits for"
                + " what others may give back, commutative-update adds what was taken rather than"
                + " write the old number, re-read looks whether somebody changed it before that.")
        List<Countermeasure> isolation,
    @About(
            "How long a step may take before the order is given up; above 0. On a slow network the"
                + " default is twelve round trips.")
        Duration patience,
    @About(
            "How long services and the broker wait before they send an event again, first..longest;"
                + " above 0. Each pause is twice as long as the one before. On a slow network the"
                + " default begins with three round trips.")
        DurationRange retry,
    @About("How often a step is tried to be undone before the order is set aside; at least 1.")
        int attempts,
    @About(
            "How long a client waits for an answer before it asks again; above 0. On a slow network"
                + " the default is thirty round trips.")
        Duration clientRetry,
    @About(SharedSettings.COMPACT_EVERY) Optional<Integer> compactEvery) {
  public static final ChoreographyConfig DEFAULT = fitting(Duration.ZERO);

  public ChoreographyConfig {
    services = List.copyOf(services);
    steps = List.copyOf(steps);
    isolation = List.copyOf(isolation);
    SagaConfig.check(opening, patience, retry, attempts, clientRetry);
    SharedSettings.checkCompactEvery(compactEvery);
  }

  /** Creates a configuration without compaction. */
  public ChoreographyConfig(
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

  /** What is done for orders, and not how. */
  public Business business() {
    return new Business(services, steps, opening);
  }

  /** The default on a network with such round trips. */
  public static ChoreographyConfig fitting(Duration roundTrip) {
    SagaConfig saga = SagaConfig.DEFAULT;
    return new ChoreographyConfig(
        saga.services(),
        saga.steps(),
        saga.opening(),
        saga.isolation(),
        Waits.fitting(saga.patience(), 12, roundTrip),
        SagaConfig.fitting(roundTrip).retry(),
        saga.attempts(),
        Waits.fitting(saga.clientRetry(), 30, roundTrip));
  }
}
