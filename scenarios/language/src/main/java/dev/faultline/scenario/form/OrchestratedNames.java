package dev.faultline.scenario.form;

import dev.faultline.callgraph.PodNames;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Orchestration;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The names that a scenario can use beside hosts and clients in a system that runs containers: its
 * infrastructure nodes, its services, and their pods, {@code api-1} onwards.
 */
public record OrchestratedNames(List<NodeId> infrastructure, List<NodeId> services) {

  public static final OrchestratedNames NONE = new OrchestratedNames(List.of(), List.of());

  public OrchestratedNames {
    infrastructure = List.copyOf(infrastructure);
    services = List.copyOf(services);
  }

  public static OrchestratedNames of(Deployment<?> deployment) {
    return Orchestration.of(deployment)
        .map(parts -> new OrchestratedNames(parts.infrastructure(), parts.services()))
        .orElse(NONE);
  }

  public Optional<NodeId> find(String name) {
    boolean isKnown =
        isServiceOrPod(name) || infrastructure.stream().anyMatch(node -> node.name().equals(name));
    return isKnown ? Optional.of(NodeId.of(name)) : Optional.empty();
  }

  public boolean isService(String name) {
    return services.stream().anyMatch(service -> service.name().equals(name));
  }

  public boolean isServiceOrPod(String name) {
    return isService(name) || PodNames.serviceOf(name).filter(this::isService).isPresent();
  }

  public List<String> serviceNames() {
    return services.stream().map(NodeId::name).toList();
  }

  /** Returns the names of the services and the infrastructure nodes, for spelling hints. */
  public List<String> words() {
    return Stream.concat(services.stream(), infrastructure.stream()).map(NodeId::name).toList();
  }
}
