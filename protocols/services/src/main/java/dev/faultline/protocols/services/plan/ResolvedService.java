package dev.faultline.protocols.services.plan;

import dev.faultline.fault.PodNames;
import dev.faultline.protocols.services.config.ServiceSpec;
import dev.faultline.values.NodeId;
import java.util.List;

/**
 * One service.
 *
 * @param edges the edges that leave it, which the calls of its endpoints refer to
 */
public record ResolvedService(
    int index,
    NodeId id,
    ServiceSpec spec,
    List<ResolvedEndpoint> endpoints,
    List<ResolvedCallEdge> edges) {

  public String name() {
    return id.name();
  }

  public ResolvedEndpoint endpoint(String name) {
    return endpoints.stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
  }

  /** Returns the name of this service's pod with the given number, from 1. */
  public NodeId pod(int number) {
    return PodNames.of(id, number);
  }
}
