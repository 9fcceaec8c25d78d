package dev.faultline.program.worker;

import dev.faultline.history.Outcome;
import dev.faultline.program.AsyncClientAdapter;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.kernel.WaitQueue;
import dev.faultline.program.runtime.ProcessLifecycle;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.program.wire.WireDecoder;
import dev.faultline.program.wire.WireEncoder;
import java.util.ArrayDeque;
import java.util.Deque;

/** Passes the operations of a client to its {@link AsyncClientAdapter}, on one thread. */
final class AsyncClientDriver {
  private final SimulatedKernel kernel;
  private final ProcessLifecycle lifecycle;
  private final ClassLoader loader;
  private final Deque<ProcessInputEvent.Invoke> pending = new ArrayDeque<>();
  private final WaitQueue requests;
  private boolean hasThread;

  AsyncClientDriver(SimulatedKernel kernel, ProcessLifecycle lifecycle, ClassLoader loader) {
    this.kernel = kernel;
    this.lifecycle = lifecycle;
    this.loader = loader;
    this.requests = new WaitQueue(kernel);
  }

  void invoke(ProcessInputEvent.Invoke request) {
    pending.add(request);
    if (!hasThread) {
      hasThread = true;
      lifecycle.spawn("client", this::serve);
    }
    requests.wakeAll();
  }

  @SuppressWarnings("unchecked") // An adapter for another service fails in its first operation.
  private void serve() throws ReflectiveOperationException {
    AsyncClientAdapter<Object, Object> adapter =
        (AsyncClientAdapter<Object, Object>) ClientDriver.newAdapter(kernel, loader);
    while (requests.await(() -> !pending.isEmpty(), WaitQueue.FOREVER)) {
      ProcessInputEvent.Invoke request = pending.remove();
      adapter.invoke(
          WireDecoder.fromText(request.operation(), loader), new Reply(kernel, request.id()));
    }
  }

  private record Reply(SimulatedKernel kernel, long id)
      implements AsyncClientAdapter.Completion<Object> {
    @Override
    public void ok(Object result) {
      send(new Outcome.Ok<>(result), "");
    }

    @Override
    public void failed(String reason) {
      send(new Outcome.Failed<>(reason), "");
    }

    @Override
    public void unknown(Exception cause) {
      send(new Outcome.Unknown<>(), cause.getClass().getName());
    }

    private void send(Outcome<Object> outcome, String exception) {
      kernel.emit(new ProcessOutputAction.Complete(id, WireEncoder.toText(outcome), exception));
    }
  }
}
