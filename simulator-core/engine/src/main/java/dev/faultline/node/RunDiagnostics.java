package dev.faultline.node;

import java.util.List;
import java.util.Optional;

/**
 * Says why nodes whose state the simulator cannot read make no progress. A run has one if its nodes
 * keep it as {@link RunScopedState} under this type. It is asked after the last event, so it cannot
 * change a fingerprint.
 *
 * <p>Texts have the form of a stack trace: headings, each followed by indented lines. They leave
 * out what also shows in {@code healthy}, a run of the same system that made progress.
 */
public interface RunDiagnostics {

  /** Returns a sentence for the nodes that have never started, for each reason. */
  List<String> neverStarted();

  /** Explains a failed start by the last output of its step. */
  String failedStart();

  /** Shows requests that stand-ins have refused, although the real servers may accept them. */
  String refusals();

  /** Describes the first exceptions in the logs that are no direct result of a fault. */
  String unusualExceptions(Optional<RunDiagnostics> healthy);

  /** Describes where the threads wait that are not idle. */
  String waitingThreads(Optional<RunDiagnostics> healthy);
}
