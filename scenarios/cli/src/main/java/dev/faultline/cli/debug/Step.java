package dev.faultline.cli.debug;

import dev.faultline.recording.Happening;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TraceEntry.Handled;
import java.util.List;

/**
 * What happened between two places at which a run can stand: one event, seldom more. Few steps are
 * ever told, so only those become text.
 *
 * @param ended the operations that ended in it, by their numbers
 */
record Step(List<Happening> happenings, List<Long> ended) {
  Step {
    happenings = List.copyOf(happenings);
    ended = List.copyOf(ended);
  }

  Step(List<Happening> happenings) {
    this(happenings, List.of());
  }

  /** Everything in the order in which it happened. */
  List<TraceEntry> entries() {
    return happenings.stream().map(Happening::entry).toList();
  }

  /** The numbered events. */
  List<Handled> events() {
    return all(Handled.class);
  }

  /** The entries of a kind, in order. */
  <E extends TraceEntry> List<E> all(Class<E> kind) {
    return entries().stream().filter(kind::isInstance).map(kind::cast).toList();
  }
}
