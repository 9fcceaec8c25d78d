package dev.faultline.campaign.likelihood;

import dev.faultline.check.Violation;
import dev.faultline.execution.SimulationFactory;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.random.EventFork;
import dev.faultline.random.RandomnessOverrides;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A failing run, and the definition of a future that fails in the same way.
 *
 * @param horizon a future fails if it violates the check by then; empty for the whole run
 */
record FailingRun(
    Scenario scenario,
    Protocols protocols,
    RunResult result,
    EventIndex index,
    Optional<Duration> horizon) {
  private static final Duration LEAST_MARGIN = Duration.ofMillis(500);

  /** The outcome of a fork, and its number of events. */
  record Future(boolean fails, long events) {}

  /**
   * Runs a scenario, and returns empty if it violates no check.
   *
   * @param horizon replaces the default, which is shortly after the violation
   */
  static Optional<FailingRun> of(
      Scenario scenario,
      Protocols protocols,
      Optional<Duration> horizon,
      SimulationStartListener listener) {
    EventIndex index = new EventIndex();
    RunResult result = index.run(scenario, protocols, listener);
    if (result.violations().isEmpty()) {
      return Optional.empty();
    }
    FailingRun whole = new FailingRun(scenario, protocols, result, index, Optional.empty());
    Duration time = Duration.ofNanos(whole.violation().time());
    if (horizon.isPresent() && horizon.get().compareTo(time) < 0) {
      throw new LikelihoodAnalysis.HorizonTooEarlyException(time);
    }
    Duration margin =
        time.dividedBy(10).compareTo(LEAST_MARGIN) > 0 ? time.dividedBy(10) : LEAST_MARGIN;
    Duration limit = horizon.orElse(time.plus(margin));
    // A shrunk scenario ends at its violation, so a future would pass just by being slower.
    boolean isCut =
        scenario.found().isPresent()
            && time.compareTo(scenario.duration()) < 0
            && scenario.thresholds().isEmpty();
    Scenario longer =
        isCut && limit.compareTo(scenario.duration()) > 0
            ? scenario.edited(draft -> draft.duration = limit)
            : scenario;
    if (whole.violation().needsRecovery() || limit.compareTo(longer.duration()) > 0) {
      return Optional.of(whole);
    }
    FailingRun limited = new FailingRun(longer, protocols, result, index, Optional.of(limit));
    return Optional.of(limited.reproduces(listener) ? limited : whole);
  }

  /** Returns whether the run stays the same, and fails, with this duration and horizon. */
  private boolean reproduces(SimulationStartListener listener) {
    try {
      return fork(List.of(new EventFork(lastEvent(), 0, Optional.empty())), listener).fails();
    } catch (LikelihoodAnalysis.DivergedException dependsOnDuration) {
      return false;
    }
  }

  Violation violation() {
    return result.violations().getFirst();
  }

  /** Returns the last event that can contribute to the violation. */
  long lastEvent() {
    return violation().event() > 0 ? violation().event() : index.lastEventAt(violation().time());
  }

  /** Returns whether a violation has ended the run by an event, so that its forks need no run. */
  boolean hasFailedBy(long event) {
    return event > 0
        && event == violation().event()
        && event == result.events()
        && !violation().needsRecovery();
  }

  /** Returns the scenario with additional forks. */
  Scenario forked(List<EventFork> forks) {
    RandomnessOverrides chance =
        scenario.randomness().orElse(RandomnessOverrides.PLAIN).withForks(forks);
    return scenario.edited(draft -> draft.randomness = Optional.of(chance));
  }

  /** Runs a future, and checks that it is this run up to the first of its forks. */
  Future fork(List<EventFork> forks, SimulationStartListener listener) {
    Simulation simulation = start(forked(forks), Options.DEFAULT, listener);
    EventIndex.PrefixCheck prefix = index.prefixCheck(simulation, forks.getFirst().after());
    simulation.beforeEach(time -> prefix.observe());
    advance(simulation);
    prefix.verify();
    return new Future(violates(simulation), simulation.events());
  }

  /** Runs a variant of the scenario up to the horizon. */
  Simulation simulate(Scenario variant, SimulationStartListener listener) {
    Simulation simulation = start(variant, Options.DEFAULT, listener);
    advance(simulation);
    return simulation;
  }

  Simulation start(Scenario variant, Options options, SimulationStartListener listener) {
    return new SimulationFactory(variant, protocols, listener).start(options);
  }

  /** Runs to the horizon, and returns the checked result. */
  RunResult finish(Simulation simulation) {
    if (horizon.isEmpty()) {
      return simulation.run();
    }
    simulation.runUntil(horizon.get());
    return simulation.finish();
  }

  /** Runs to the horizon. Invariants need no final checks, but programs must be released. */
  private void advance(Simulation simulation) {
    if (horizon.isPresent()
        && violation().event() != Violation.AT_THE_END
        && !scenario.system().hasExternalProcesses()) {
      simulation.runUntil(horizon.get());
    } else {
      finish(simulation);
    }
  }

  private boolean violates(Simulation simulation) {
    return simulation.violations().stream()
        .anyMatch(found -> found.check().equals(violation().check()));
  }
}
