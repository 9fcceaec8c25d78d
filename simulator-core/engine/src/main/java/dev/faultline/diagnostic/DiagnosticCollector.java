package dev.faultline.diagnostic;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/**
 * Derives diagnostics from the facts of one run. It gets the same calls as a {@link
 * dev.faultline.figures.MetricCollector}, and its exceptions are treated alike.
 */
@API(status = API.Status.STABLE)
public interface DiagnosticCollector {
  /** Returns the types of the facts that {@link #on} receives; by default, all. */
  default List<Class<? extends Fact>> observes() {
    return List.of(Fact.class);
  }

  /** Receives the observed facts, at times in virtual nanoseconds. */
  void on(Fact fact, NodeId node, long time);

  /** Receives each operation of the fault phase, whatever its outcome, in no particular order. */
  default void onOperation(long scheduled, long ended, boolean succeeded) {}

  /** Returns what it found. Called at most once, after the run has ended at this time. */
  List<Diagnostic> diagnose(long end);
}
