package dev.faultline.program.worker;

import dev.faultline.history.Outcome;
import dev.faultline.program.ClientAdapter;
import dev.faultline.program.OperationFailedException;
import dev.faultline.program.kernel.Kernel;
import dev.faultline.program.runtime.Lifecycle;
import dev.faultline.program.wire.Decoder;
import dev.faultline.program.wire.Encoder;
import dev.faultline.program.wire.Input;
import dev.faultline.program.wire.Output;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Performs each operation of a client in a thread of its own, on an idle {@link ClientAdapter}. */
final class ClientDriver {

  private final Kernel kernel;
  private final Lifecycle lifecycle;
  private final ClassLoader loader;
  private final Deque<ClientAdapter<Object, Object>> idle = new ArrayDeque<>();
  private @Nullable Thread latest;

  ClientDriver(Kernel kernel, Lifecycle lifecycle, ClassLoader loader) {
    this.kernel = kernel;
    this.lifecycle = lifecycle;
    this.loader = loader;
  }

  void invoke(Input.Invoke request) {
    Thread abandoned = latest;
    latest =
        lifecycle.spawn(
            "operation",
            () -> {
              if (abandoned != null && abandoned.isAlive()) {
                abandoned.interrupt();
              }
              Outcome<Object> outcome = perform(Decoder.fromText(request.operation(), loader));
              kernel.emit(new Output.Complete(request.id(), Encoder.toText(outcome)));
            });
  }

  private Outcome<Object> perform(Object operation) throws ReflectiveOperationException {
    ClientAdapter<Object, Object> adapter;
    try {
      adapter = idle.isEmpty() ? newAdapter() : idle.pop();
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
    } finally {
      idle.push(adapter);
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
