package dev.faultline.protocols.controller;

import dev.faultline.trace.Fact;
import dev.faultline.trace.Level;

/** The facts that controllers and workers report. */
public sealed interface ControllerFact extends Fact {
  /** A controller won the election. */
  record TookControl(long epoch) implements ControllerFact {
    @Override
    public String describe() {
      return "became controller of epoch " + epoch;
    }
  }

  /** A worker has started a release, on a command or after a restart. */
  record Obeyed(long epoch, String release) implements ControllerFact {
    @Override
    public String describe() {
      return "ran " + release + " by order of epoch " + epoch;
    }
  }

  /** A worker rejected a command from a deposed controller. */
  record Disobeyed(long epoch, long greatest) implements ControllerFact {
    @Override
    public String describe() {
      return "refused an order of epoch " + epoch + ", having seen " + greatest;
    }
  }

  /** A gauge: 1 while a controller believes that it is the leader. */
  record InControl(long value) implements ControllerFact, Level {
    @Override
    public String level() {
      return "controllers";
    }
  }
}
