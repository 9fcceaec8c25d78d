package dev.faultline.simulation;

import dev.faultline.check.Validation;
import dev.faultline.service.Service;
import java.util.List;
import java.util.Optional;

/** A {@link Deployment} that puts a layer, such as a cache, between clients and another system. */
public interface LayeredDeployment {
  /** Returns the system behind all wrappers, if it has a layer. */
  static Optional<LayeredDeployment> of(Deployment<?> deployment) {
    return deployment.capability(LayeredDeployment.class);
  }

  /** Creates the checks of the system behind the layer; none without a layer or a service. */
  static List<Validation> checksOf(Deployment<?> deployment, Optional<Service> service) {
    return of(deployment).flatMap(layered -> service.map(layered::backendChecks)).orElse(List.of());
  }

  Deployment<?> backend();

  /** Returns the sealed interface of the messages that the layer adds to those of the backend. */
  Class<?> layerMessages();

  /** Creates checks of the backend's own history. Scenarios select them like invariants. */
  List<Validation> backendChecks(Service service);
}
