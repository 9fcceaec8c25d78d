package dev.faultline.protocols.tcc;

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

/** The configuration of try-confirm-cancel. */
public record TccConfig(
    @ServiceSetting @About(WorkflowConfig.ABOUT_SERVICES) List<String> services,
    @ServiceSetting
        @About(
            "The steps of each order, which are reserved in parallel and then confirmed or"
                + " cancelled; after, pivot and undoFails have no effect here.")
        List<Step> steps,
    @ServiceSetting @DefinesWork @About(WorkflowConfig.ABOUT_OPENING) long initialBalance,
    @About(
            "How long a service may take to reserve before the order is cancelled; above 0. On"
                + " a slow network the default is eight round trips.")
        Duration timeout,
    @About(
            "The coordinator's backoff before it retries a request, first..longest; above 0, and doubled with each retry. On a slow network the default begins with three round"
                + " trips.")
        @Alias("backoff")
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
    @About(SharedSettings.COMPACT_EVERY) @Alias("snapshotEvery") Optional<Integer> compactEvery)
    implements WorkflowConfig {
  public static final TccConfig DEFAULT = fitting(Duration.ZERO);

  public TccConfig {
    services = List.copyOf(services);
    steps = List.copyOf(steps);
    Require.atLeast(0, "initialBalance", initialBalance);
    Require.positive("timeout", timeout);
    Require.positive("retry", retry.min());
    Require.positive("expires", expires);
    Require.positive("clientRetry", clientRetry);
    SharedSettings.checkCompactEvery(compactEvery);
  }

  /** Returns the defaults for a network with this round-trip time. */
  public static TccConfig fitting(Duration roundTrip) {
    return new TccConfig(
        WorkflowDefinition.SERVICES,
        WorkflowDefinition.AT_ONCE,
        WorkflowDefinition.OPENING,
        Waits.fitting(Duration.ofSeconds(1), 8, roundTrip),
        WorkflowConfig.defaultRetry(roundTrip),
        Waits.fitting(Duration.ofSeconds(2), 12, roundTrip),
        Waits.fitting(Duration.ofSeconds(1), 12, roundTrip),
        Optional.empty());
  }
}
