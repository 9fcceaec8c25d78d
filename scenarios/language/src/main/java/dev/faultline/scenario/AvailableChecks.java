package dev.faultline.scenario;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Invariant;
import dev.faultline.check.LinearizabilityValidation;
import dev.faultline.check.Validation;
import dev.faultline.check.Violation;
import dev.faultline.schedule.ScheduleRunner;
import dev.faultline.service.ConsistencyCheckLookup;
import dev.faultline.service.Service;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.GuaranteedConsistencyModels;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.LayeredDeployment;
import dev.faultline.simulation.external.ExternalProcessConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The checks that are available in a scenario.
 *
 * @param protocol the protocol's name, which stands for all its invariants
 * @param rules the names of the protocol's applicable invariants
 * @param ofService the names of the checks of the service that clients use
 * @param hasModel whether that service has a sequential model for linearizability checking
 * @param isLinearizable whether the system guarantees linearizability
 * @param models the consistency models that the service has checkers for
 * @param guaranteed the strongest of those that the system guarantees
 */
public record AvailableChecks(
    String protocol,
    List<String> rules,
    List<String> ofService,
    boolean hasModel,
    boolean isLinearizable,
    List<ConsistencyModel> models,
    List<ConsistencyModel> guaranteed) {
  public static final String LINEARIZABLE = LinearizabilityValidation.NAME;

  /**
   * The violations that the engine detects itself: nondeterminism, exceptions, no progress and
   * deadlock.
   */
  private static final List<String> ENGINE_CHECKS =
      List.of(Violation.DETERMINISM, Violation.EXCEPTION, "liveness", ScheduleRunner.DEADLOCK);

  /** Creates the checks for a service that supports no model other than linearizability. */
  public AvailableChecks(
      String protocol,
      List<String> rules,
      List<String> ofService,
      boolean hasModel,
      boolean isLinearizable) {
    this(
        protocol,
        rules,
        ofService,
        hasModel,
        isLinearizable,
        hasModel ? List.of(ConsistencyModel.LINEARIZABLE) : List.of(),
        GuaranteedConsistencyModels.linearizableIf(hasModel && isLinearizable).declared());
  }

  /** Returns the checks that are available for a system and its clients' service, if any. */
  public static AvailableChecks of(
      String protocol, Deployment<?> deployment, Optional<Service> service) {
    List<Invariant> invariants = deployment.invariants();
    List<ConsistencyModel> models = service.map(ConsistencyCheckLookup::models).orElse(List.of());
    GuaranteedConsistencyModels guarantees =
        service
            .map(used -> GuaranteedConsistencyModels.of(deployment, used.name()))
            .orElse(new GuaranteedConsistencyModels(List.of()));
    return new AvailableChecks(
        protocol,
        Stream.concat(
                invariants.stream().map(Invariant::name),
                LayeredDeployment.checksOf(deployment, service).stream().map(Validation::name))
            .toList(),
        service.stream().flatMap(used -> used.rules().stream()).map(Validation::name).toList(),
        service.flatMap(Service::model).isPresent(),
        guarantees.isLinearizable(),
        models,
        guarantees.strongestOf(models));
  }

  /** Returns the checks that are available in a scenario. */
  public static AvailableChecks of(Scenario scenario, Protocols protocols) {
    SystemSection system = scenario.system();
    return of(system.protocol(), protocols.deploy(system), protocols.service(scenario));
  }

  /** Returns the default checks. */
  public List<Check> usual() {
    List<Check> checks = new ArrayList<>();
    guaranteed.forEach(model -> checks.add(Check.of(model)));
    ofService.forEach(name -> checks.add(new Check.Rule(name)));
    checks.add(new Check.Rules(protocol));
    return checks;
  }

  /** Returns the default checks; {@code eventual} is one only if there is a recovery phase. */
  public List<Check> usual(HealingPolicy recovery) {
    Check eventual = Check.of(ConsistencyModel.EVENTUAL);
    return usual().stream()
        .filter(check -> recovery != HealingPolicy.NONE || !check.equals(eventual))
        .toList();
  }

  public List<String> names() {
    List<String> names = new ArrayList<>();
    models.forEach(model -> names.add(model.key()));
    names.addAll(ofService);
    names.add(protocol);
    names.addAll(rules);
    return names;
  }

  /** Returns the names under which violations of these checks are reported. */
  public List<String> violationNames(List<Check> checks, Deployment<?> deployment) {

    List<String> ofNodes =
        deployment
            .capability(ExternalProcessConfig.class)
            .map(ExternalProcessConfig::failureNames)
            .orElse(List.of());
    return Stream.of(
            checks.stream().flatMap(this::violationNames), ENGINE_CHECKS.stream(), ofNodes.stream())
        .flatMap(names -> names)
        .distinct()
        .toList();
  }

  private Stream<String> violationNames(Check check) {
    return switch (check) {
      case Check.Linearizable linearizable -> Stream.of(LINEARIZABLE);
      case Check.Consistency(ConsistencyModel model) -> Stream.of(model.key());
      case Check.Rules all -> rules.stream();
      case Check.Rule(String name) -> Stream.of(name);
      case Check.Limit limit -> Stream.of(limit.threshold().name());
    };
  }
}
