package dev.faultline.program.worker;

import dev.faultline.history.Outcome;
import dev.faultline.program.ClientAdapter;
import dev.faultline.program.OperationFailedException;
import dev.faultline.program.kernel.Kernel;
import dev.faultline.program.kernel.Timers;
import dev.faultline.program.kernel.WaitQueue;
import dev.faultline.program.runtime.Lifecycle;
import dev.faultline.program.wire.Decoder;
import dev.faultline.program.wire.Encoder;
import dev.faultline.program.wire.Input;
import dev.faultline.program.wire.Output;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Performs the operations of a client. Each {@link ClientAdapter} has a thread of its own. */
final class ClientDriver {
  private final Kernel kernel;
  private final Lifecycle lifecycle;
  private final ClassLoader loader;
  private final Deque<Caller> idle = new ArrayDeque<>();
  private int callers;

  ClientDriver(Kernel kernel, Lifecycle lifecycle, ClassLoader loader) {
    this.kernel = kernel;
    this.lifecycle = lifecycle;
    this.loader = loader;
  }

  void invoke(Input.Invoke request) {
    // A new operation can begin at the instant at which the previous one times out.
    if (idle.isEmpty() && callers > 0) {
      kernel.timers().after(1, () -> dispatch(request));
    } else {
      dispatch(request);
    }
  }

  private void dispatch(Input.Invoke request) {
    (idle.isEmpty() ? new Caller() : idle.pop()).submit(request);
  }

  private final class Caller {
    private final WaitQueue requests = new WaitQueue(kernel);
    private final Thread thread = lifecycle.spawn("client-" + ++callers, this::serve);
    private Input.@Nullable Invoke current;
    private @Nullable ClientAdapter<Object, Object> adapter;

    void submit(Input.Invoke request) {
      current = request;
      requests.wakeAll();
    }

    private void serve() throws ReflectiveOperationException {
      while (requests.await(() -> current != null, WaitQueue.FOREVER)) {
        Input.Invoke request = Objects.requireNonNull(current);
        // An interrupt may block, so it needs a thread.
        Timers.Timeout timeout =
            kernel
                .timers()
                .schedule(
                    request.timeoutNanos(),
                    () -> lifecycle.spawn("timeout", () -> interrupt(request)));
        Outcome<Object> outcome = perform(Decoder.fromText(request.operation(), loader));
        timeout.cancel(false);
        kernel.emit(new Output.Complete(request.id(), Encoder.toText(outcome)));
        current = null;
        Thread.interrupted();
        idle.push(this);
      }
    }

    private void interrupt(Input.Invoke request) {
      if (request.equals(current)) {
        thread.interrupt();
      }
    }

    private Outcome<Object> perform(Object operation) throws ReflectiveOperationException {
      try {
        if (adapter == null) {
          adapter = newAdapter();
        }
      } catch (InvocationTargetException e) {
        if (e.getTargetException() instanceof Error error) {
          throw error;
        }
        log("cannot create the client", e.getTargetException());
        return new Outcome.Failed<>("no client");
      }
      try {
        return new Outcome.Ok<>(adapter.invoke(operation));
      } catch (OperationFailedException e) {
        return new Outcome.Failed<>(String.valueOf(e.getMessage()));
      } catch (Exception e) {
        log("the outcome of " + operation + " is unknown", e);
        return new Outcome.Unknown<>();
      }
    }
  }

  @SuppressWarnings("unchecked") // An adapter for another service fails in its first operation.
  private ClientAdapter<Object, Object> newAdapter() throws ReflectiveOperationException {
    return (ClientAdapter<Object, Object>)
        loader
            .loadClass(kernel.spec().entryPoint())
            .getConstructor(List.class)
            .newInstance(kernel.spec().servers());
  }

  private void log(String what, Throwable why) {
    kernel.emit(new Output.Log(what + ": " + why));
  }
}
