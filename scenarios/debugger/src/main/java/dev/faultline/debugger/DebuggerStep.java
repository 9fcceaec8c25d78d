package dev.faultline.debugger;

import dev.faultline.recording.Happening;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TraceEntry.Handled;
import java.util.List;

/**
 * Everything between two pause points of a run, usually one event. Entries are converted to text
 * lazily, since few steps are ever printed.
 *
 * @param ended the ids of the operations that completed in this step
 * @param logLines the last lines that programs logged in it
 */
record DebuggerStep(List<Happening> happenings, List<Long> ended, List<String> logLines) {
  DebuggerStep {
    happenings = List.copyOf(happenings);
    ended = List.copyOf(ended);
    logLines = List.copyOf(logLines);
  }

  DebuggerStep(List<Happening> happenings) {
    this(happenings, List.of(), List.of());
  }

  /** Returns all entries in chronological order. */
  List<TraceEntry> entries() {
    return happenings.stream().map(Happening::entry).toList();
  }

  /** Returns the events of this step, which are the trace entries that have an event number. */
  List<Handled> events() {
    return all(Handled.class);
  }

  /** Returns this step's trace entries of one class, in order. */
  <E extends TraceEntry> List<E> all(Class<E> kind) {
    return entries().stream().filter(kind::isInstance).map(kind::cast).toList();
  }
}
