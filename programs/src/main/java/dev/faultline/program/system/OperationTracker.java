package dev.faultline.program.system;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.program.wire.WireDecoder;
import dev.faultline.program.wire.WireEncoder;
import dev.faultline.servicelevel.FailureReason;
import dev.faultline.servicelevel.OperationLabels;
import java.util.Optional;
import java.util.function.Consumer;

/** Follows the latest operation of a client, from its invocation to its outcome. */
final class OperationTracker {

  /** An operation of a client that is waiting for its dependencies. */
  private record Held(ProcessInputEvent.Invoke invoke, long since) {}

  private final Context<?> context;
  private final ClassLoader loader;
  private long latest;
  private OperationLabels labels = new OperationLabels();
  private Consumer<Outcome<Object>> done = outcome -> {};
  private Optional<Held> held = Optional.empty();

  OperationTracker(Context<?> context, ClassLoader loader) {
    this.context = context;
    this.loader = loader;
  }

  void useLabels(OperationLabels next) {
    labels = next;
  }

  /** Begins an operation; the outcome of an earlier one is then ignored. */
  ProcessInputEvent.Invoke begin(
      Object request, long timeoutNanos, Consumer<Outcome<Object>> callback) {
    done = callback;
    return new ProcessInputEvent.Invoke(++latest, WireEncoder.toText(request), timeoutNanos);
  }

  /** Keeps an operation until the client's process starts. */
  void hold(ProcessInputEvent.Invoke invoke) {
    held = Optional.of(new Held(invoke, context.nanoTime()));
  }

  /** Returns the held operation with the rest of its timeout, unless that has expired. */
  Optional<ProcessInputEvent.Invoke> takeHeld() {
    Optional<Held> taken = held;
    held = Optional.empty();
    return taken.map(this::withRemainingTimeout).filter(invoke -> invoke.timeoutNanos() > 0);
  }

  private ProcessInputEvent.Invoke withRemainingTimeout(Held waiting) {
    ProcessInputEvent.Invoke invoke = waiting.invoke();
    long waited = context.nanoTime() - waiting.since();
    return new ProcessInputEvent.Invoke(
        invoke.id(), invoke.operation(), invoke.timeoutNanos() - waited);
  }

  @SuppressWarnings("unchecked") // The service checks the result.
  void complete(ProcessOutputAction.Complete completion) {
    if (completion.id() == latest) {
      String exception = completion.exception();
      if (!exception.isEmpty()) {
        labels.error(
            FailureReason.THREW
                + exception.substring(
                    Math.max(exception.lastIndexOf('.'), exception.lastIndexOf('$')) + 1));
      }
      done.accept((Outcome<Object>) WireDecoder.fromText(completion.outcome(), loader));
    }
  }
}
