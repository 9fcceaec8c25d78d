package dev.faultline.protocols.business;

import dev.faultline.fault.Target;
import dev.faultline.values.NodeId;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;

/**
 * Which server runs which service: each the next one, and round again where there are fewer
 * servers.
 *
 * @param services by name
 */
public record Places(List<String> services, List<NodeId> servers) {
  public Places {
    services = List.copyOf(services);
    servers = List.copyOf(servers);
  }

  /**
   * Makes sure that faults can aim at each service.
   *
   * @param other what the server is called that runs none
   * @throws IllegalArgumentException when they cannot, beginning with the place of the service
   */
  static void requireNames(List<String> services, String other) {
    if (services.isEmpty()) {
      throw new IllegalArgumentException("services: expected a service at least, got none");
    }
    for (int i = 0; i < services.size(); i++) {
      String name = services.get(i);
      if (!Target.Group.isFree(name) || name.equals(other) || services.indexOf(name) < i) {
        throw new IllegalArgumentException(
            "services["
                + i
                + "]: expected a word in lower case that means nothing else, got '"
                + name
                + "'");
      }
    }
  }

  /** The server of a service. */
  public NodeId of(String service) {
    return servers.get(services.indexOf(service) % servers.size());
  }

  /** The servers that have to do with an order, each once. */
  public List<NodeId> of(Plan plan) {
    LinkedHashSet<NodeId> involved = new LinkedHashSet<>();
    plan.steps().forEach(step -> involved.add(of(step.at())));
    return List.copyOf(involved);
  }

  /** Each service is a group of servers, for faults to aim at. */
  public SequencedMap<String, List<NodeId>> groups() {
    SequencedMap<String, List<NodeId>> groups = new LinkedHashMap<>();
    services.forEach(service -> groups.put(service, List.of(of(service))));
    return groups;
  }
}
