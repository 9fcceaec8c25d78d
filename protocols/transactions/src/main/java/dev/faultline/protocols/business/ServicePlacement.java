package dev.faultline.protocols.business;

import dev.faultline.fault.Target;
import dev.faultline.values.NodeId;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;

/** The placement of services: they are assigned to the servers round robin. */
public record ServicePlacement(List<String> services, List<NodeId> servers) {
  public ServicePlacement {
    services = List.copyOf(services);
    servers = List.copyOf(servers);
  }

  /**
   * Checks that each service has a name by which faults can target it.
   *
   * @param other the group name of the central server, which no service may use
   * @throws IllegalArgumentException if not; the message begins with the path of the service
   */
  static void requireNames(List<String> services, String other) {
    if (services.isEmpty()) {
      throw new IllegalArgumentException("services: expected at least one service");
    }
    for (int i = 0; i < services.size(); i++) {
      String name = services.get(i);
      if (!Target.Group.isFree(name) || name.equals(other) || services.indexOf(name) < i) {
        throw new IllegalArgumentException(
            "services["
                + i
                + "]: expected a unique lower-case name that is not reserved, got '"
                + name
                + "'");
      }
    }
  }

  public NodeId of(String service) {
    return servers.get(services.indexOf(service) % servers.size());
  }

  /** Returns the servers that run a step, each once. */
  public List<NodeId> of(Plan plan) {
    LinkedHashSet<NodeId> involved = new LinkedHashSet<>();
    plan.steps().forEach(step -> involved.add(of(step.at())));
    return List.copyOf(involved);
  }

  /** Returns a group for each service, which faults can target. */
  public SequencedMap<String, List<NodeId>> groups() {
    SequencedMap<String, List<NodeId>> groups = new LinkedHashMap<>();
    services.forEach(service -> groups.put(service, List.of(of(service))));
    return groups;
  }
}
