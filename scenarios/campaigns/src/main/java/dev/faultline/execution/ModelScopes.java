package dev.faultline.execution;

import dev.faultline.diagnostic.ModelScope;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Protocol;
import java.util.Optional;

/** Finds the scope that a protocol declares. */
public final class ModelScopes {
  private ModelScopes() {}

  /** Returns the scope that every run of a scenario shows: that of the model of one real system. */
  public static Optional<ModelScope> of(Scenario scenario, Protocols protocols) {
    Protocol<?> protocol = protocols.require(scenario.system().protocol());
    return protocol instanceof ModelScope.General ? Optional.empty() : of(protocol);
  }

  public static Optional<ModelScope> of(Protocol<?> protocol) {
    return protocol instanceof ModelScope.Provider model
        ? Optional.of(model.scope())
        : Optional.empty();
  }
}
