package dev.faultline.protocols.choreography;

import dev.faultline.protocols.business.Countermeasure;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.WorkflowConfig;
import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.protocols.saga.SagaConfig;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.DefinesWork;
import dev.faultline.values.DurationRange;
import dev.faultline.values.ServiceSetting;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The configuration of choreographed sagas. */
public record ChoreographyConfig(
    @ServiceSetting @About(WorkflowConfig.ABOUT_SERVICES) List<String> services,
    @ServiceSetting @About("The steps of each order.") List<Step> steps,
    @ServiceSetting @DefinesWork @About(WorkflowConfig.ABOUT_OPENING) long initialBalance,
    @About(WorkflowConfig.ABOUT_ISOLATION) List<Countermeasure> isolation,
    @About(
            "How long a step may take before the order is abandoned and compensated; above 0."
                + " On a slow network the default is twelve round trips.")
        Duration timeout,
    @About(
            "The backoff before services and the broker resend an event, first..longest; above"
                + " 0, and doubled with each retry. On a slow network the default begins with three"
                + " round trips.")
        @Alias("backoff")
        DurationRange retry,
    @About(WorkflowConfig.ABOUT_ATTEMPTS) int attempts,
    @About(
            "How long a client waits for a response before it retries; above 0. On a slow"
                + " network the default is thirty round trips.")
        Duration clientRetry,
    @About(SharedSettings.COMPACT_EVERY) @Alias("snapshotEvery") Optional<Integer> compactEvery)
    implements WorkflowConfig {
  public static final ChoreographyConfig DEFAULT = fitting(Duration.ZERO);

  public ChoreographyConfig {
    services = List.copyOf(services);
    steps = List.copyOf(steps);
    isolation = List.copyOf(isolation);
    SagaConfig.check(initialBalance, timeout, retry, attempts, clientRetry);
    SharedSettings.checkCompactEvery(compactEvery);
  }

  /** Returns the defaults for a network with this round-trip time. */
  public static ChoreographyConfig fitting(Duration roundTrip) {
    SagaConfig saga = SagaConfig.DEFAULT;
    return new ChoreographyConfig(
        saga.services(),
        saga.steps(),
        saga.initialBalance(),
        saga.isolation(),
        Waits.fitting(saga.timeout(), 12, roundTrip),
        WorkflowConfig.defaultRetry(roundTrip),
        saga.attempts(),
        Waits.fitting(saga.clientRetry(), 30, roundTrip),
        Optional.empty());
  }

  /** Returns the steps that a redelivered event executes again. */
  List<Step> repeatableSteps() {
    Plan plan = new Plan(steps, services);
    return steps.stream()
        .filter(step -> !step.hasIdempotencyKey() && plan.waitsForAnotherService(step))
        .toList();
  }
}
