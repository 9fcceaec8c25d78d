package dev.faultline.program.system;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.program.AsyncClientAdapter;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.program.wire.WireDecoder;
import dev.faultline.program.wire.WireEncoder;
import dev.faultline.servicelevel.FailureReason;
import dev.faultline.servicelevel.OperationLabels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Follows the open operations of a client, from their invocation to their outcome. */
final class OperationTracker {
  private record Open(OperationLabels labels, Consumer<Outcome<Object>> done) {}

  /** An operation of a client that is waiting for its dependencies. */
  private record Held(ProcessInputEvent.Invoke invoke, long since) {}

  private final Context<?> context;
  private final ClassLoader loader;
  private final boolean isAsync;
  private final OperationLabeler labeler;
  private final Map<Long, Open> open = new HashMap<>();
  private final List<Held> held = new ArrayList<>();
  private long latest;

  /**
   * @param async present for a client with an {@link AsyncClientAdapter}
   */
  OperationTracker(Context<?> context, ClassLoader loader, Optional<OperationLabeler> async) {
    this.context = context;
    this.loader = loader;
    this.isAsync = async.isPresent();
    this.labeler = async.orElse(OperationLabeler.NONE);
  }

  /** Begins an operation. Unless the client is asynchronous, it replaces the previous one. */
  ProcessInputEvent.Invoke begin(
      Object request, long timeoutNanos, OperationLabels labels, Consumer<Outcome<Object>> done) {
    if (!isAsync) {
      open.clear();
      held.clear();
    }
    labeler.invoked(request, labels);
    open.put(++latest, new Open(labels, done));
    return new ProcessInputEvent.Invoke(latest, WireEncoder.toText(request), timeoutNanos, isAsync);
  }

  /** Keeps an operation until the client's process starts. */
  void hold(ProcessInputEvent.Invoke invoke) {
    held.add(new Held(invoke, context.nanoTime()));
  }

  /** Returns the held operations with the rest of their timeouts, unless those have expired. */
  List<ProcessInputEvent.Invoke> takeHeld() {
    List<ProcessInputEvent.Invoke> taken =
        held.stream()
            .map(this::withRemainingTimeout)
            .filter(invoke -> invoke.timeoutNanos() > 0)
            .toList();
    held.clear();
    return taken;
  }

  private ProcessInputEvent.Invoke withRemainingTimeout(Held waiting) {
    ProcessInputEvent.Invoke invoke = waiting.invoke();
    long waited = context.nanoTime() - waiting.since();
    return new ProcessInputEvent.Invoke(
        invoke.id(), invoke.operation(), invoke.timeoutNanos() - waited, isAsync);
  }

  @SuppressWarnings("unchecked") // The service checks the result.
  void complete(ProcessOutputAction.Complete completion) {
    Open operation = open.remove(completion.id());
    if (operation == null) {
      return;
    }
    String exception = completion.exception();
    if (!exception.isEmpty()) {
      operation
          .labels()
          .error(
              FailureReason.THREW
                  + exception.substring(
                      Math.max(exception.lastIndexOf('.'), exception.lastIndexOf('$')) + 1));
    }
    Outcome<Object> outcome = (Outcome<Object>) WireDecoder.fromText(completion.outcome(), loader);
    labeler.completed(outcome, operation.labels());
    operation.done().accept(outcome);
  }
}
