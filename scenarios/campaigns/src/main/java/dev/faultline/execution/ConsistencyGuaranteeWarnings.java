package dev.faultline.execution;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.service.ConsistencyCheckLookup;
import dev.faultline.service.Service;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.GuaranteedConsistencyModels;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Compares the consistency models that a scenario checks with those that its system guarantees. */
record ConsistencyGuaranteeWarnings(
    Scenario scenario, Service service, GuaranteedConsistencyModels guaranteed) {
  /** Returns the comparison; empty if the scenario has no clients. */
  static Optional<ConsistencyGuaranteeWarnings> of(
      Scenario scenario, Deployment<?> deployment, Protocols protocols) {
    return protocols
        .service(scenario)
        .map(service ->
            new ConsistencyGuaranteeWarnings(
                scenario, service, GuaranteedConsistencyModels.of(deployment, service.name())));
  }

  /** Returns the models that are checked but not guaranteed. */
  List<ConsistencyModel> unpromised() {
    return scenario.checks().stream()
        .flatMap(check -> check.consistencyModel().stream())
        .filter(model -> !guaranteed.includes(model))
        .toList();
  }

  /**
   * Warns of demands beyond the guarantees, unless a violation is expected, of guarantees without a
   * checker, and of final reads that show little.
   */
  List<Diagnostic> diagnostics() {
    List<Diagnostic> found = new ArrayList<>();
    String protocol = scenario.system().protocol();
    if (!unpromised().isEmpty() && !(scenario.expect() instanceof Expectation.Broken)) {
      found.add(
          CommonDiagnostics.GUARANTEES.of(
              "the checks demand "
                  + unpromisedNames(" and ")
                  + ", but with these settings "
                  + protocol
                  + " guarantees "
                  + guaranteed.describe()));
    }
    if (!guaranteed.isLinearizable()) {
      List<ConsistencyModel> supported = ConsistencyCheckLookup.models(service);
      guaranteed.declared().stream()
          .filter(model -> !supported.contains(model))
          .forEach(model ->
              found.add(
                  CommonDiagnostics.GUARANTEES
                      .of(
                          protocol
                              + " guarantees "
                              + model.key()
                              + ", but "
                              + ConsistencyCheckLookup.unsupported(service, model))
                      .withSubject(model.key())));
    }
    if (scenario.checks().contains(Check.of(ConsistencyModel.EVENTUAL)) && !hasKeys()) {
      found.add(
          CommonDiagnostics.WEAK_EVIDENCE
              .of(
                  "the check eventual may miss the effects of faults: the service "
                      + service.name()
                      + " has no keys, so the probe writes of the recovery phase change its only value")
              .withSubject(ConsistencyModel.EVENTUAL.key()));
    }
    return found;
  }

  private boolean hasKeys() {
    return service.kinds().stream()
        .flatMap(kind -> kind.fields().stream())
        .anyMatch(Service.Field::isKey);
  }

  /** Says what the system guarantees and what it does not, if the checks demand more. */
  Optional<String> shortfall() {
    if (unpromised().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        guaranteed.describe()
            + (guaranteed.declared().isEmpty() ? ", so not " : " and not ")
            + unpromisedNames(" or "));
  }

  private String unpromisedNames(String separator) {
    return unpromised().stream().map(ConsistencyModel::key).collect(Collectors.joining(separator));
  }
}
