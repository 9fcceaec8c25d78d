package dev.faultline.scenario.file;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.scenario.fault.ContainerFaultDescriptor;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.scenario.form.Value;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.ServerTraits;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Rejects an {@code errors} fault that may hit no server whose requests it can make fail. */
final class ErrorFaultValidator {
  private ErrorFaultValidator() {}

  /** Checks a fault, whose effect is {@code written}. The codec has checked a target of pods. */
  static void check(
      Effect effect,
      Value written,
      String protocol,
      Deployment<?> deployment,
      ScenarioNodes roster) {
    if (!(effect instanceof Effect.Errors errors)
        || ContainerFaultDescriptor.runsContainers(deployment)) {
      return;
    }
    List<NodeId> able = ServerTraits.of(deployment).errorTargets();
    if (able.isEmpty()) {
      throw written.error(
          protocol
              + " does not simulate error responses; to make its requests fail, use 'network' with 'loss'");
    }
    Set<NodeId> lookup = Set.copyOf(able);
    if (possibleHits(errors.target(), roster).stream()
        .anyMatch(hit -> Collections.disjoint(lookup, hit))) {
      throw written
          .get("target")
          .orElse(written)
          .error(
              "expected a target among "
                  + ScenarioNodes.span(able, List.of())
                  + ", because no other server of "
                  + protocol
                  + " returns errors");
    }
  }

  /** Returns the sets of servers among which a target chooses. */
  private static List<List<NodeId>> possibleHits(Target target, ScenarioNodes roster) {
    return switch (target) {
      case Target.Named(List<NodeId> nodes) -> List.of(nodes);
      case Target.Group(String name) -> List.of(members(name, roster));
      case Target.All all -> List.of(roster.servers());
      case Target.RandomSets(int count, List<List<NodeId>> sets) -> sets;
      case Target.RandomOf(int count, String group) -> singly(members(group, roster));
      default -> singly(roster.servers());
    };
  }

  private static List<NodeId> members(String group, ScenarioNodes roster) {
    return roster.groups().getOrDefault(group, roster.tierNames().getOrDefault(group, List.of()));
  }

  private static List<List<NodeId>> singly(List<NodeId> servers) {
    return servers.stream().map(List::of).toList();
  }
}
