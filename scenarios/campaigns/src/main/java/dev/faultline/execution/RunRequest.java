package dev.faultline.execution;

import dev.faultline.simulation.Options;
import dev.faultline.trace.TraceEntry;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The options with which {@link Execution#run(RunRequest, Progress)} traces or records a run.
 *
 * @param options the trace listener or the recording, and whether the fingerprint covers message
 *     contents
 * @param stopsAtViolation whether the run ends at its first violation, even if the {@link
 *     Execution} is set to keep going
 * @param witness a listener that receives every step with the fingerprint so far; it replaces the
 *     trace listener
 */
public record RunRequest(
    Options options, boolean stopsAtViolation, Optional<Execution.Witness> witness) {
  public static RunRequest plain() {
    return new RunRequest(Options.DEFAULT, false, Optional.empty());
  }

  /** Requests a run whose fingerprint includes the contents of messages. */
  public static RunRequest withContents() {
    return new RunRequest(Options.DEFAULT.withContents(true), false, Optional.empty());
  }

  /** Requests a run as {@link #withContents} does, and passes every step to the listener. */
  public static RunRequest witnessedBy(Execution.Witness witness) {
    return new RunRequest(Options.DEFAULT.withContents(true), false, Optional.of(witness));
  }

  /** Requests a run up to the first violation, and passes every step to a trace. */
  public static RunRequest tracedTo(Consumer<TraceEntry> trace) {
    return new RunRequest(Options.DEFAULT.tracing(trace), true, Optional.empty());
  }
}
