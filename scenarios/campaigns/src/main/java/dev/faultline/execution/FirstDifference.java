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
 * Where the runs of two scenarios part: both go on step by step, side by side, until one of them
 * does something else. Nothing of what they did before is kept.
 *
 * @param event the number of the event
 * @param time virtual nanoseconds
 * @param first the step of the first run
 * @param second the step of the second run
 */
public record FirstDifference(long event, long time, String first, String second) {
  private static final String NOTHING = "nothing";

  /** Looks for it. Empty when both do the same until the faults are over. */
  public static Optional<FirstDifference> between(
      Scenario first, Scenario second, boolean keepGoing, Protocols protocols) {
    Walk one = new Walk(first, keepGoing, protocols);
    Walk other = new Walk(second, keepGoing, protocols);
    boolean going = true;
    while (going) {
      if (!one.steps.equals(other.steps) || one.fingerprint() != other.fingerprint()) {
        return Optional.of(between(one, other));
      }
      boolean oneGoesOn = one.goesOn();
      boolean otherGoesOn = other.goesOn();
      going = oneGoesOn || otherGoesOn;
    }
    return Optional.empty();
  }

  private static FirstDifference between(Walk one, Walk other) {
    int i = 0;
    int common = Math.min(one.steps.size(), other.steps.size());
    while (i < common && one.steps.get(i).equals(other.steps.get(i))) {
      i++;
    }
    List<TraceEntry> told = i < one.steps.size() ? one.steps : other.steps;
    if (i == told.size()) {
      // What was done is the same, and what is counted is not: an operation.
      return new FirstDifference(one.event(), one.time(), NOTHING, NOTHING);
    }
    TraceEntry entry = told.get(i);
    return new FirstDifference(
        StepText.event(entry), entry.time(), text(one.steps, i), text(other.steps, i));
  }

  private static String text(List<TraceEntry> steps, int index) {
    return index < steps.size() ? StepText.of(steps.get(index)) : NOTHING;
  }

  /** One run, step by step. */
  private static final class Walk {
    /** What the last step did. */
    private final List<TraceEntry> steps = new ArrayList<>();

    private final Simulation simulation;
    private final long end;

    Walk(Scenario scenario, boolean keepGoing, Protocols protocols) {
      this.simulation =
          new RunSetup(scenario, protocols, Vigil.NONE)
              .start(Options.DEFAULT.tracing(steps::add).keepGoing(keepGoing));
      this.end = scenario.duration().toNanos();
    }

    /**
     * Goes on to the next event; false when there is none before the recovery. Entries of the queue
     * that do nothing, such as those of timers that were set back, are no events.
     */
    boolean goesOn() {
      steps.clear();
      boolean going = true;
      while (going && steps.isEmpty()) {
        going = simulation.now().toNanos() < end && simulation.step();
      }
      return going;
    }

    long fingerprint() {
      return simulation.fingerprint();
    }

    long event() {
      return simulation.events();
    }

    long time() {
      return simulation.now().toNanos();
    }
  }
}
