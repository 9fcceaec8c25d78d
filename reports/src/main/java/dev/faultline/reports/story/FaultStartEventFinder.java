package dev.faultline.reports.story;

import dev.faultline.fault.FaultSpan;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.trace.EventKind;
import dev.faultline.values.BinarySearch;

/** Finds the events in which faults began. */
public final class FaultStartEventFinder {
  FaultStartEventFinder() {}

  /** Returns the event in which a fault began; 0 if it was skipped or is not in the recording. */
  public static long of(Recording recording, FaultSpan fault) {
    for (Step step : BinarySearch.since(fault.from(), recording.steps(), Step::time)) {
      if (step.time() > fault.from()) {
        return 0;
      }
      if (step.kind() == EventKind.FAULT
          && fault.isOfType(step.type())
          && (step.peer() == null || fault.nodes().contains(step.peer()))) {
        return step.event();
      }
    }
    return 0;
  }
}
