package dev.faultline.execution;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.TraceEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The first difference between the runs of two scenarios. Both run in lockstep, and earlier steps
 * are not stored.
 *
 * @param event the number of the event
 * @param time virtual nanoseconds
 * @param first the step of the first run
 * @param second the step of the second run
 */
public record FirstDifference(long event, long time, String first, String second) {
  private static final String NOTHING = "nothing";

  /** Finds the first difference; empty if the runs are equal throughout the fault phase. */
  public static Optional<FirstDifference> between(
      Scenario first, Scenario second, boolean keepGoing, Protocols protocols) {
    Stepper one = new Stepper(first, keepGoing, protocols);
    Stepper other = new Stepper(second, keepGoing, protocols);
    try {
      return search(one, other);
    } finally {
      one.simulation.abandon();
      other.simulation.abandon();
    }
  }

  private static Optional<FirstDifference> search(Stepper one, Stepper other) {
    boolean going = true;
    while (going) {
      if (!one.steps.equals(other.steps)
          || one.simulation.fingerprint() != other.simulation.fingerprint()) {
        return Optional.of(between(one, other));
      }
      boolean oneGoesOn = one.advance();
      boolean otherGoesOn = other.advance();
      going = oneGoesOn || otherGoesOn;
    }
    return Optional.empty();
  }

  private static FirstDifference between(Stepper one, Stepper other) {
    int i = 0;
    int common = Math.min(one.steps.size(), other.steps.size());
    while (i < common && one.steps.get(i).equals(other.steps.get(i))) {
      i++;
    }
    List<TraceEntry> entries = i < one.steps.size() ? one.steps : other.steps;
    if (i == entries.size()) {
      // The traces are equal but the fingerprints differ, which an operation causes.
      return new FirstDifference(
          one.simulation.events(), one.simulation.now().toNanos(), NOTHING, NOTHING);
    }
    TraceEntry entry = entries.get(i);
    return new FirstDifference(
        TraceStepFormatter.event(entry), entry.time(), text(one.steps, i), text(other.steps, i));
  }

  private static String text(List<TraceEntry> steps, int index) {
    return index < steps.size() ? TraceStepFormatter.of(steps.get(index)) : NOTHING;
  }

  /** Advances one run event by event. */
  private static final class Stepper {
    /** The trace entries of the last event. */
    private final List<TraceEntry> steps = new ArrayList<>();

    private final Simulation simulation;
    private final long end;

    Stepper(Scenario scenario, boolean keepGoing, Protocols protocols) {
      this.simulation =
          new SimulationFactory(scenario, protocols, SimulationStartListener.NONE)
              .start(Options.DEFAULT.tracing(steps::add).keepGoing(keepGoing));
      this.end = scenario.duration().toNanos();
    }

    /**
     * Advances to the next event; returns false if the fault phase has none left. Queue entries
     * without effect, such as cancelled timers, are skipped.
     */
    boolean advance() {
      steps.clear();
      boolean going = true;
      while (going && steps.isEmpty()) {
        going = simulation.now().toNanos() < end && simulation.step();
      }
      return going;
    }
  }
}
