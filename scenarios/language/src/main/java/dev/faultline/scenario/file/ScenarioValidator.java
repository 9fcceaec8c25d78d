package dev.faultline.scenario.file;

import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.StartCondition;
import dev.faultline.scenario.CheckSelection;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.QuorumOnlyRecoveryValidator;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.SystemSection;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.simulation.Deployment;
import dev.faultline.workload.Arrivals;
import dev.faultline.workload.WorkloadSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Validates a scenario that was built in code, such as a generated or a shrunk one. It encodes the
 * scenario as the writer does, and decodes it as the loader does. Only {@link #acceptsCombination}
 * repeats rules of the loader, and has to change with them.
 *
 * <p>It is stateless and thread-safe.
 */
public final class ScenarioValidator {
  private static final String INEXPRESSIBLE = "this scenario cannot be written as a scenario file";

  private final Protocols protocols;

  public ScenarioValidator(Protocols protocols) {
    this.protocols = protocols;
  }

  /** Returns whether the scenario can be written and then loads as an equal scenario. */
  public boolean accepts(Scenario scenario) {
    return problem(scenario).isEmpty();
  }

  /** Returns whether the loader accepts this system. This is much cheaper than a whole scenario. */
  public boolean accepts(SystemSection system) {
    try {
      protocols.check(system);
      return true;
    } catch (IllegalArgumentException invalid) {
      return false;
    }
  }

  /**
   * Like {@link #accepts(Scenario)} at a small part of its cost, for a scenario without gates whose
   * sections are each known to be valid. It applies only the loader's rules between sections.
   */
  public boolean acceptsCombination(Scenario scenario) {
    if (!accepts(scenario.system())) {
      return false;
    }
    Deployment<?> deployment = protocols.deploy(scenario.system());
    NetworkSection network = scenario.network();
    return scenario.workload().map(WorkloadSettings::clients).orElse(0) <= deployment.mostClients()
        && network.asRequiredBy(deployment).equals(network)
        && scenario.faults().stream()
            .allMatch(fault -> earliestStart(fault).compareTo(scenario.duration()) < 0)
        && QuorumOnlyRecoveryValidator.refusal(scenario, protocols).isEmpty()
        && LastVoterRemovalPrecheck.removal(scenario.system().nodes(), scenario.faults()).isEmpty()
        && !isMisfit(scenario);
  }

  /** Like {@link #acceptsCombination}, if the name and the system are not known to be valid. */
  public boolean acceptsSystemAndCombination(Scenario scenario) {
    Codecs codecs = new Codecs(Path.of(""), new ScenarioNodes(List.of(), List.of()));
    try {
      ScenarioGrammar.NAME.read(new Value(ScenarioGrammar.NAME.write(scenario.name()), "name"));
      Tree written = new SystemCodec(protocols, codecs).write(scenario.system());
      SystemSection read = new SystemCodec(protocols, codecs).read(new Value(written, "system"));
      return read.equals(scenario.system()) && acceptsCombination(scenario);
    } catch (InputException
        | ScenarioException
        | IllegalArgumentException
        | IllegalStateException
        | NoSuchElementException invalid) {
      return false;
    }
  }

  private static Duration earliestStart(Fault fault) {
    return switch (fault) {
      case Fault.Once(FaultAction action) ->
          action.start() instanceof StartCondition.At(Duration time) ? time : Duration.ZERO;
      case Fault.Repeated(FaultRule rule) -> rule.schedule().from();
    };
  }

  private boolean isMisfit(Scenario scenario) {
    try {
      return scenario.isMisfit(protocols);
    } catch (IllegalArgumentException contradictory) {
      return true;
    }
  }

  /**
   * Returns the validation of scenarios that are derived from a base. It accepts all if the base is
   * not accepted, as when a setting of its protocol does not read back as an equal value.
   */
  public Predicate<Scenario> forVariantsOf(Scenario base) {
    return accepts(base) ? this::accepts : variant -> true;
  }

  /** Like {@link #problem}, with the tolerance of {@link #forVariantsOf}. */
  public Optional<String> problemOfVariant(Scenario base, Scenario variant) {
    return problem(variant).filter(problem -> !problem.equals(INEXPRESSIBLE) || accepts(base));
  }

  /** Returns why the scenario is not {@linkplain #accepts(Scenario) accepted}, in one line. */
  public Optional<String> problem(Scenario scenario) {
    Scenario checked =
        CheckSelection.withAllListed(scenario)
            .edited(
                draft -> draft.workload = draft.workload.map(ScenarioValidator::withFewArrivals));
    try {
      Tree written = new ScenarioWriter(protocols).tree(checked);
      Scenario read =
          new ScenarioReader(protocols, Path.of(""))
              .decodeComplete(new Value(written, ""), checked.name());
      return read.equals(checked) ? Optional.empty() : Optional.of(INEXPRESSIBLE);
    } catch (InputException invalid) {
      return Optional.of(invalid.problem());
    } catch (ScenarioException | IllegalArgumentException invalid) {
      return Optional.of(String.valueOf(invalid.getMessage()));
    } catch (IllegalStateException | NoSuchElementException noCodec) {
      // Code can add values that have no key or name, such as a gate of its own.
      return Optional.of(INEXPRESSIBLE);
    }
  }

  /** A data file may have a million arrivals, but only the first and last depend on other keys. */
  private static WorkloadSettings withFewArrivals(WorkloadSettings workload) {
    return workload.arrivals().orElse(null) instanceof Arrivals.Times(List<Duration> times)
            && times.size() > 2
        ? workload.withArrivals(
            workload.rate(), new Arrivals.Times(List.of(times.getFirst(), times.getLast())))
        : workload;
  }
}
