package dev.faultline.program.worker;

import dev.faultline.history.Outcome;
import dev.faultline.program.ClientAdapter;
import dev.faultline.program.OperationFailedException;
import dev.faultline.program.kernel.ProcessTimers;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.kernel.WaitQueue;
import dev.faultline.program.runtime.ProcessLifecycle;
import dev.faultline.program.wire.FinalCheckRequest;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.program.wire.WireDecoder;
import dev.faultline.program.wire.WireEncoder;
import dev.faultline.service.CustomOperation;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Performs the operations of a client. Each {@link ClientAdapter} has a thread of its own. */
final class ClientDriver {
  private final SimulatedKernel kernel;
  private final ProcessLifecycle lifecycle;
  private final ClassLoader loader;
  private final Deque<Caller> idle = new ArrayDeque<>();
  private final AsyncClientDriver async;
  private int callers;

  ClientDriver(SimulatedKernel kernel, ProcessLifecycle lifecycle, ClassLoader loader) {
    this.kernel = kernel;
    this.lifecycle = lifecycle;
    this.loader = loader;
    this.async = new AsyncClientDriver(kernel, lifecycle, loader);
  }

  void invoke(ProcessInputEvent.Invoke request) {
    if (request.isAsync()) {
      async.invoke(request);
    } else if (idle.isEmpty() && callers > 0) {
      // A new operation can begin at the instant at which the previous one times out.
      kernel.timers().after(1, () -> dispatch(request));
    } else {
      dispatch(request);
    }
  }

  private void dispatch(ProcessInputEvent.Invoke request) {
    (idle.isEmpty() ? new Caller() : idle.pop()).submit(request);
  }

  private final class Caller {
    private final WaitQueue requests = new WaitQueue(kernel);
    private final Thread thread = lifecycle.spawn("client-" + ++callers, this::serve);
    private ProcessInputEvent.@Nullable Invoke current;
    private @Nullable ClientAdapter<Object, Object> adapter;
    private String exception = "";

    void submit(ProcessInputEvent.Invoke request) {
      current = request;
      requests.wakeAll();
    }

    private void serve() throws ReflectiveOperationException {
      while (requests.await(() -> current != null, WaitQueue.FOREVER)) {
        ProcessInputEvent.Invoke request = Objects.requireNonNull(current);
        // An interrupt may block, so it needs a thread.
        ProcessTimers.Timeout timeout =
            kernel
                .timers()
                .schedule(
                    request.timeoutNanos(),
                    () -> lifecycle.spawn("timeout", () -> interrupt(request)));
        exception = "";
        Outcome<Object> outcome = perform(WireDecoder.fromText(request.operation(), loader));
        timeout.cancel(false);
        kernel.emit(
            new ProcessOutputAction.Complete(request.id(), WireEncoder.toText(outcome), exception));
        current = null;
        Thread.interrupted();
        idle.push(this);
      }
    }

    private void interrupt(ProcessInputEvent.Invoke request) {
      if (request.equals(current)) {
        thread.interrupt();
      }
    }

    private Outcome<Object> perform(Object operation) throws ReflectiveOperationException {
      if (operation instanceof FinalCheckRequest request) {
        return new Outcome.Ok<>(new FinalCheckRunner(kernel, loader, request).run());
      }
      try {
        if (adapter == null) {
          adapter = newClientAdapter();
        }
      } catch (InvocationTargetException e) {
        if (e.getTargetException() instanceof Error error) {
          throw error;
        }
        log("cannot create the client", e.getTargetException());
        return new Outcome.Failed<>("no client");
      }
      try {
        Object result = adapter.invoke(operation);
        return new Outcome.Ok<>(
            operation instanceof CustomOperation ? Objects.toString(result, "") : result);
      } catch (OperationFailedException e) {
        return new Outcome.Failed<>(String.valueOf(e.getMessage()));
      } catch (Exception e) {
        log("the outcome of " + operation + " is unknown", e);
        exception = e.getClass().getName();
        return new Outcome.Unknown<>();
      }
    }
  }

  @SuppressWarnings("unchecked") // An adapter for another service fails in its first operation.
  private ClientAdapter<Object, Object> newClientAdapter() throws ReflectiveOperationException {
    return (ClientAdapter<Object, Object>) newAdapter(kernel, loader);
  }

  static Object newAdapter(SimulatedKernel kernel, ClassLoader loader)
      throws ReflectiveOperationException {
    return loader
        .loadClass(kernel.spec().entryPoint())
        .getConstructor(List.class)
        .newInstance(kernel.spec().servers());
  }

  private void log(String what, Throwable why) {
    kernel.emit(new ProcessOutputAction.Log(what + ": " + why));
  }
}
