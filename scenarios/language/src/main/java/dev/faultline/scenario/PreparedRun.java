package dev.faultline.scenario;

import dev.faultline.check.FactObserver;
import dev.faultline.check.Invariant;
import dev.faultline.check.Validation;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunSettings;
import java.util.List;
import java.util.Optional;

/**
 * Everything that one run needs. Invariants and validations are stateful, so prepare each run anew.
 *
 * @param deployment the system, as the scenario configures it
 * @param settings all other inputs of the run
 * @param invariants the checks that are evaluated at every step
 * @param validations the checks that are evaluated at the end
 * @param observers additional listeners that receive every fact
 * @param expectation the expected verdict
 */
public record PreparedRun(
    Deployment<?> deployment,
    RunSettings settings,
    List<Invariant> invariants,
    List<Validation> validations,
    List<FactObserver> observers,
    Expectation expectation) {
  /** Returns the default options with this run's checkers and observers. */
  public Options options() {
    return watching(Options.DEFAULT);
  }

  /** Returns the given options with this run's checkers and observers. */
  public Options watching(Options options) {
    Options judged = options.checking(Optional.of(invariants), validations);
    for (FactObserver observer : observers) {
      judged = judged.observing(observer);
    }
    return judged;
  }

  public PreparedRun {
    invariants = List.copyOf(invariants);
    validations = List.copyOf(validations);
    observers = List.copyOf(observers);
  }
}
