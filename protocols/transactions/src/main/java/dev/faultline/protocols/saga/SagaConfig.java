package dev.faultline.protocols.saga;

import dev.faultline.protocols.business.Countermeasure;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.WorkflowConfig;
import dev.faultline.protocols.business.WorkflowDefinition;
import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.DefinesWork;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Require;
import dev.faultline.values.ServiceSetting;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The configuration of orchestrated sagas. */
public record SagaConfig(
    @ServiceSetting @About(WorkflowConfig.ABOUT_SERVICES) List<String> services,
    @ServiceSetting @About("The steps of each order.") List<Step> steps,
    @ServiceSetting @DefinesWork @About(WorkflowConfig.ABOUT_OPENING) long initialBalance,
    @About(WorkflowConfig.ABOUT_ISOLATION) List<Countermeasure> isolation,
    @About(
            "How long a step may take before the order is abandoned and compensated; above 0."
                + " On a slow network the default is eight round trips.")
        Duration timeout,
    @About(
            "The orchestrator's backoff before it retries a request, first..longest; above 0, and doubled with each retry. On a slow network the default begins with three round"
                + " trips.")
        @Alias("backoff")
        DurationRange retry,
    @About(WorkflowConfig.ABOUT_ATTEMPTS) int attempts,
    @About(
            "How long a client waits for a response before it retries; above 0. On a slow"
                + " network the default is twenty round trips.")
        Duration clientRetry,
    @About(SharedSettings.COMPACT_EVERY) @Alias("snapshotEvery") Optional<Integer> compactEvery,
    @About(
            "How long an attempt at a step may run before the orchestrator sends the step again,"
                + " at its next retry. If omitted, a step that is still running is not sent again.")
        Optional<Duration> attemptTimeout)
    implements WorkflowConfig {
  public static final SagaConfig DEFAULT = fitting(Duration.ZERO);

  public SagaConfig {
    services = List.copyOf(services);
    steps = List.copyOf(steps);
    isolation = List.copyOf(isolation);
    check(initialBalance, timeout, retry, attempts, clientRetry);
    SharedSettings.checkCompactEvery(compactEvery);
  }

  /** Throws {@link IllegalArgumentException} if a setting of either kind of saga is invalid. */
  public static void check(
      long initialBalance,
      Duration timeout,
      DurationRange retry,
      int attempts,
      Duration clientRetry) {
    Require.atLeast(0, "initialBalance", initialBalance);
    Require.positive("timeout", timeout);
    Require.positive("retry", retry.min());
    Require.atLeast(1, "attempts", attempts);
    Require.positive("clientRetry", clientRetry);
  }

  /**
   * Returns whether the orchestrator probes a step that has no response, instead of sending it
   * again. For an idempotent step that takes no time, the request is as good as a probe.
   */
  public static boolean isProbed(Step step) {
    return step.duration().isPresent() || !step.hasIdempotencyKey();
  }

  /** Returns whether the orchestrator probes any step. */
  public boolean hasProbedSteps() {
    return steps.stream().anyMatch(step -> isProbed(step));
  }

  /** Returns the defaults for a network with this round-trip time. */
  public static SagaConfig fitting(Duration roundTrip) {
    return new SagaConfig(
        WorkflowDefinition.SERVICES,
        WorkflowDefinition.STEPS,
        WorkflowDefinition.OPENING,
        WorkflowDefinition.ISOLATION,
        Waits.fitting(Duration.ofSeconds(1), 8, roundTrip),
        WorkflowConfig.defaultRetry(roundTrip),
        /* attempts= */ 3,
        Waits.fitting(Duration.ofSeconds(1), 20, roundTrip),
        Optional.empty(),
        Optional.empty());
  }
}
