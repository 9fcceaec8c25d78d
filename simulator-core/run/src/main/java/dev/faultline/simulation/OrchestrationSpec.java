package dev.faultline.simulation;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * The parts of a system whose servers are hosts that run containers.
 *
 * @param infrastructure the nodes beside the hosts, such as controllers, which {@link
 *     Deployment#node} also creates. They are in no failure domain, and only faults that name them
 *     stop them. The first is the API server, which the others follow in a partition
 * @param operator one more such node, which implements {@link dev.faultline.order.ClusterOperator}
 * @param services the names of the container groups
 */
public record OrchestrationSpec(
    List<NodeId> infrastructure, NodeId operator, List<NodeId> services) {

  /** A {@link Deployment} that runs containers. */
  public interface Provider {
    OrchestrationSpec orchestration();
  }

  public OrchestrationSpec {
    infrastructure = List.copyOf(infrastructure);
    services = List.copyOf(services);
  }

  /** Returns the orchestration of a system; empty if it runs no containers. */
  public static Optional<OrchestrationSpec> of(Deployment<?> deployment) {
    return deployment.capability(Provider.class).map(Provider::orchestration);
  }
}
