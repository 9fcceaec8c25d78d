package dev.faultline.fault;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Finds faults that hit only services which nothing calls. Probes and the orchestrator notice such
 * a fault, but no request does, so a run with it says nothing about availability.
 *
 * @param lastCall gives the latest virtual time at which a call to a service was in progress
 * @param hasCaller tells whether the scenario lists a service in any call or route
 */
record UncalledServices(
    ContainerGroups containers, ToLongFunction<NodeId> lastCall, Predicate<NodeId> hasCaller) {

  /**
   * Returns why no request met a fault. Calls after its end count too, because restarts and
   * back-offs outlast it.
   *
   * @param effect the fault with its target resolved
   * @param from when it began, in virtual nanoseconds
   */
  Optional<String> why(Effect effect, long from) {
    List<NodeId> hit = hit(effect);
    if (hit.isEmpty() || !hit.stream().allMatch(containers::covers)) {
      return Optional.empty();
    }
    List<NodeId> services = hit.stream().map(containers::groupOf).distinct().toList();
    if (services.stream().anyMatch(service -> lastCall.applyAsLong(service) >= from)) {
      return Optional.empty();
    }
    String names = services.stream().map(NodeId::name).collect(Collectors.joining(" or "));
    String rest =
        services.stream().anyMatch(hasCaller)
            ? " after the fault began"
            : "; list it in calls or ingress.routes";
    return Optional.of("no request called " + names + rest);
  }

  private static List<NodeId> hit(Effect effect) {
    if (effect instanceof Effect.Rollout rollout) {
      return List.of(rollout.service());
    }
    if (effect instanceof Effect.Partition(Cut.Bridge bridge)) {
      return List.of(); // Its target is the one node that it spares.
    }
    return effect.aim().orElse(null) instanceof Target.Named(List<NodeId> nodes)
        ? nodes
        : List.of();
  }
}
