package dev.faultline.execution;

import dev.faultline.simulation.Options;
import dev.faultline.trace.TraceEntry;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Says how {@link Execution#run(RunRequest, Progress)} observes a run.
 *
 * @param options the trace or tape, and whether message contents enter the fingerprint
 * @param stopsAtViolation whether the run ends at its first violation, even if its execution
 *     otherwise keeps going
 * @param witness sees every step with the fingerprint so far; it replaces the trace
 */
public record RunRequest(
    Options options, boolean stopsAtViolation, Optional<Execution.Witness> witness) {
  /** Requests a run that nothing observes. */
  public static RunRequest plain() {
    return new RunRequest(Options.DEFAULT, false, Optional.empty());
  }

  /** Requests a run whose fingerprint includes the contents of messages. */
  public static RunRequest withContents() {
    return new RunRequest(Options.DEFAULT.withContents(true), false, Optional.empty());
  }

  /** Requests a run as {@link #withContents} does, and passes every step to a witness. */
  public static RunRequest witnessedBy(Execution.Witness witness) {
    return new RunRequest(Options.DEFAULT.withContents(true), false, Optional.of(witness));
  }

  /** Requests a run up to the first violation, and passes every step to a trace. */
  public static RunRequest tracedTo(Consumer<TraceEntry> trace) {
    return new RunRequest(Options.DEFAULT.tracing(trace), true, Optional.empty());
  }
}
