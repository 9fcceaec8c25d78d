package dev.faultline.reports.story;

import dev.faultline.fault.FaultSpan;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.recording.Recording.Stop;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.OptionalLong;

/** When servers that a fault stopped were up again, which may be later than its end, or never. */
public final class Restarts {
  private Restarts() {}

  /** Does a fault stop servers, which then have to start again? */
  public static boolean areNeededAfter(FaultSpan fault) {
    return fault.takesNodesDown();
  }

  /** The servers that a fault stopped, with what each lost. */
  public static List<Stop> before(Recording recording, FaultSpan fault) {
    // A node that is asked to stop may take until the end of the fault.
    long latest = fault.kind().equals("stop") ? fault.to() : fault.from();
    return recording.stops().stream()
        .filter(stop -> stop.time() >= fault.from() && stop.time() <= latest)
        .filter(stop -> fault.nodes().contains(stop.node()))
        .toList();
  }

  /** When all of them were up again, virtual nanoseconds; empty when one never was. */
  public static OptionalLong after(Recording recording, FaultSpan fault) {
    long last = fault.from();
    for (NodeId node : fault.nodes()) {
      OptionalLong start = start(recording, node, fault.from());
      if (start.isEmpty()) {
        return start;
      }
      last = Math.max(last, start.getAsLong());
    }
    return OptionalLong.of(last);
  }

  private static OptionalLong start(Recording recording, NodeId node, long after) {
    return recording.starts().stream()
        .filter(step -> step.node().equals(node) && step.time() > after)
        .mapToLong(Step::time)
        .findFirst();
  }
}
