package dev.faultline.reports.story;

import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultSpan;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.recording.Recording.Stop;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.OptionalLong;

/** Finds when stopped servers restarted, which may be after the fault's end, or never. */
public final class RestartTimeFinder {
  RestartTimeFinder() {}

  /** Returns whether a fault stops servers, which then have to restart. */
  public static boolean areNeededAfter(FaultSpan fault) {
    return fault.takesNodesDown();
  }

  /** Returns how each server that a fault took down stopped, with the messages and writes lost. */
  public static List<Stop> before(Recording recording, FaultSpan fault) {
    // A graceful stop may take until the end of the fault.
    long latest = fault.kind() == FaultKind.STOP ? fault.to() : fault.from();
    return recording.stops().stream()
        .filter(stop -> stop.time() >= fault.from() && stop.time() <= latest)
        .filter(stop -> fault.nodes().contains(stop.node()))
        .toList();
  }

  /** Returns when the last server restarted, in virtual nanoseconds; empty if one never did. */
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

  /** Returns whether a server stopped before a time, and had not started again by then. */
  static boolean isDownAt(Recording recording, NodeId node, long time) {
    return recording.stops().reversed().stream()
        .filter(stop -> stop.node().equals(node) && stop.time() < time)
        .findFirst()
        .filter(stop ->
            recording.starts().stream()
                .filter(start -> start.node().equals(node) && start.time() <= time)
                .noneMatch(start -> start.event() > stop.event()))
        .isPresent();
  }

  private static OptionalLong start(Recording recording, NodeId node, long after) {
    return recording.starts().stream()
        .filter(step -> step.node().equals(node) && step.time() > after)
        .mapToLong(Step::time)
        .findFirst();
  }
}
