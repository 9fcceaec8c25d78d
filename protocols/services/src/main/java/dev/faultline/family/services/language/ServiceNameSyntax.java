package dev.faultline.family.services.language;

import dev.faultline.callgraph.PodNames;
import dev.faultline.scenario.FamilyLanguage;
import dev.faultline.scenario.form.FamilyNames;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Orchestration;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Lets faults name the infrastructure nodes, the services, and their pods, {@code api-1} onwards.
 */
public final class ServiceNameSyntax implements FamilyLanguage {
  @Override
  public Optional<FamilyNames> names(Deployment<?> system) {
    return Orchestration.of(system).map(ServiceNameSyntax::names);
  }

  private static FamilyNames names(Orchestration system) {
    List<String> services = system.graph().services();
    return new FamilyNames(
        system.infrastructure().stream().map(NodeId::name).toList(),
        services,
        name -> PodNames.serviceOf(name).filter(services::contains).isPresent(),
        services.stream().findFirst().map(first -> "a service, a pod such as " + first + "-1"));
  }
}
