package dev.faultline.family.services.language;

import dev.faultline.fault.PodNames;
import dev.faultline.scenario.ScenarioLanguagePlugin;
import dev.faultline.scenario.form.ExtraNodeNames;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.OrchestrationSpec;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Lets faults name the infrastructure nodes, the services, and their pods, {@code api-1} onwards.
 */
public final class ServiceNameSyntax implements ScenarioLanguagePlugin {
  @Override
  public Optional<ExtraNodeNames> names(Deployment<?> system) {
    return OrchestrationSpec.of(system).map(ServiceNameSyntax::names);
  }

  private static ExtraNodeNames names(OrchestrationSpec system) {
    List<String> services = system.services().stream().map(NodeId::name).toList();
    return new ExtraNodeNames(
        system.infrastructure().stream().map(NodeId::name).toList(),
        services,
        name -> PodNames.serviceOf(name).filter(services::contains).isPresent(),
        services.stream().findFirst().map(first -> "a service, a pod such as " + first + "-1"));
  }
}
