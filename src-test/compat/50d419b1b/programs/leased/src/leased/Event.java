package leased;

import dev.faultline.trace.Fact;
import dev.faultline.trace.Following;
import dev.faultline.trace.Leadership;

/** The facts that servers report. They share a sealed interface, so that each can trigger faults. */
sealed interface Event extends Fact {
  // These two tell the simulator who leads, for the fault target "leader" and for reports.
  record BecameLeader(long term) implements Event, Leadership {}
  record Resigned() implements Event, Following {}

  record ReadLocally(long term) implements Event {}
}
