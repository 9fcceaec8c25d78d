package dev.faultline.protocols.services.system;

import dev.faultline.check.FactCoverageGoal;
import dev.faultline.check.Sometimes;
import dev.faultline.protocols.services.ServicesFact;
import dev.faultline.protocols.services.config.ServiceSpec;
import dev.faultline.protocols.services.config.ServicesConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The events that a campaign should reach at least once, depending on the configuration. */
final class ServicesCoverageGoals {

  /** The faults of a campaign end before a longer deadline, such as the default, has passed. */
  private static final int REACHABLE_DEADLINE_SECONDS = 180;

  private ServicesCoverageGoals() {}

  static List<Sometimes> of(ServicesConfig config) {
    List<Sometimes> goals = new ArrayList<>();
    goals.add(
        new FactCoverageGoal<>(
            "services/container-restarted", ServicesFact.ContainerRestarted.class));
    goals.add(
        new FactCoverageGoal<>("services/rollout-completed", ServicesFact.RolloutCompleted.class));
    goals.add(new FactCoverageGoal<>("services/pod-evicted", ServicesFact.PodEvicted.class));
    goals.add(new FactCoverageGoal<>("services/host-not-ready", ServicesFact.HostNotReady.class));
    if (has(
        config, spec -> spec.pod().readinessProbe().or(spec.pod()::livenessProbe).isPresent())) {
      goals.add(new FactCoverageGoal<>("services/probe-failed", ServicesFact.ProbeFailed.class));
    }
    if (has(config, spec -> spec.progressDeadlineSeconds() <= REACHABLE_DEADLINE_SECONDS)) {
      goals.add(
          new FactCoverageGoal<>("services/rollout-stalled", ServicesFact.RolloutStalled.class));
    }
    if (has(config, spec -> spec.autoscaler().isPresent())) {
      goals.add(new FactCoverageGoal<>("services/scaled", ServicesFact.Scaled.class));
    }
    if (has(config, spec -> spec.database().isPresent() && spec.maxReplicas() > 1)) {
      goals.add(
          new FactCoverageGoal<>("services/primary-promoted", ServicesFact.PrimaryPromoted.class));
    }
    if (config.monitoring().isPresent()) {
      goals.add(new FactCoverageGoal<>("services/alert-fired", ServicesFact.AlertFired.class));
    }
    return goals;
  }

  private static boolean has(ServicesConfig config, Predicate<ServiceSpec> feature) {
    return config.services().values().stream().anyMatch(feature);
  }
}
