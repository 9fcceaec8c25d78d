package dev.faultline.schedule;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * How far a run has followed its schedule.
 *
 * @param taken the number of steps that were taken
 * @param impossible says which step could not be taken, and why
 * @param inFlight the messages that were neither delivered nor dropped, in the order of sending
 */
public record ScheduleProgress(
    int steps, int taken, Optional<String> impossible, List<Message> inFlight) {
  public ScheduleProgress {
    inFlight = List.copyOf(inFlight);
  }

  /** A message in flight. */
  public record Message(String type, NodeId from, NodeId to) {
    @Override
    public String toString() {
      return type + " from " + from + " to " + to;
    }
  }
}
