package dev.faultline.execution;

import dev.faultline.diagnostic.ModelScope;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Protocol;
import java.util.Optional;

/** Finds the scope that a protocol declares. */
public final class ModelScopes {
  private ModelScopes() {}

  public static Optional<ModelScope> of(Scenario scenario, Protocols protocols) {
    return of(protocols.require(scenario.system().protocol()));
  }

  public static Optional<ModelScope> of(Protocol<?> protocol) {
    return protocol instanceof ModelScope.Provider model
        ? Optional.of(model.scope())
        : Optional.empty();
  }
}
