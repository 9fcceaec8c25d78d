package dev.faultline.simulation;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Validation;
import dev.faultline.service.ConsistencyCheckLookup;
import dev.faultline.service.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Gives a run whose options select no checks those of a scenario that lists none. */
final class DefaultChecks {
  private DefaultChecks() {}

  static boolean applyTo(Options options) {
    return options.invariants().isEmpty() && options.validations().isEmpty();
  }

  /** Creates the checks that run at the end. */
  static List<Validation> validations(Deployment<?> deployment, RunSettings settings) {
    if (settings.workload().isEmpty()) {
      return List.of();
    }
    Service service = GuardedDeployment.service(settings.workload().get().service(), deployment);
    List<Validation> checks = new ArrayList<>();
    GuaranteedConsistencyModels.of(deployment, service.name())
        .strongestOf(ConsistencyCheckLookup.models(service))
        .stream()
        .filter(model -> model != ConsistencyModel.EVENTUAL || allowsFinalReads(settings))
        .forEach(model -> checks.add(ConsistencyCheckLookup.of(service, model)));
    checks.addAll(service.rules());
    checks.addAll(LayeredDeployment.checksOf(deployment, Optional.of(service)));
    return checks;
  }

  private static boolean allowsFinalReads(RunSettings settings) {
    return settings.recovery() != HealingPolicy.NONE;
  }
}
