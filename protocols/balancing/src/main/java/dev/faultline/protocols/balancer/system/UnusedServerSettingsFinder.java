package dev.faultline.protocols.balancer.system;

import static dev.faultline.simulation.InactiveSetting.unless;

import dev.faultline.fault.Effect;
import dev.faultline.protocols.balancer.BalancerConfig;
import dev.faultline.protocols.balancer.Shedding;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.Capacity;
import dev.faultline.values.Share;
import java.util.stream.Stream;

/** Finds the server and recovery settings that have no effect. */
record UnusedServerSettingsFinder(BalancerConfig config, RunSettings run) {
  Stream<InactiveSetting> all() {
    boolean hasErrors =
        config.errors().values().stream().anyMatch(share -> !share.isNone())
            || PlannedFaults.of(run).has(Effect.Errors.class);
    return Stream.of(
            unless(config.coldStart().isPositive(), "coldStart above 0s", "coldSpeed"),
            unless(!config.coldSpeed().equals(Share.ALL), "coldSpeed below 100%", "coldStart"),
            unless(hasErrors, "errors", "errorTime"),
            unless(config.queue().most() > 0, "queue above 0", "queuePolicy"),
            config.shedding().stream().flatMap(this::checkShedding),
            unless(
                config.bytes().isEmpty() || run.network().hasBandwidth(),
                "a bandwidth in network",
                "bytes"),
            unless(run.recovery() != HealingPolicy.NONE, "recovery: true", "recoverWithin"))
        .flatMap(each -> each);
  }

  private Stream<InactiveSetting> checkShedding(Shedding shedding) {
    String needsLess = "a value below the queue of " + config.queue();
    boolean sendsBackground = !run.operations().isEmpty() || run.generates("background");
    return Stream.of(
            unless(isReachable(shedding.normal()), needsLess, "shedding.normal"),
            unless(isReachable(shedding.background()), needsLess, "shedding.background"),
            // Without a limit for normal requests, the section affects only background requests.
            unless(
                sendsBackground,
                "background requests in workload.mix",
                shedding.normal().isUnlimited() ? "shedding" : "shedding.background"))
        .flatMap(each -> each);
  }

  /** Returns whether the queue can reach a limit. An unlimited one is intended, so it passes. */
  private boolean isReachable(Capacity limit) {
    return limit.isUnlimited() || limit.most() < config.queue().most();
  }
}
