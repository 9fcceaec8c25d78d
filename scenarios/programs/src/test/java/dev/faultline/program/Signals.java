package dev.faultline.program;

import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicReference;

/** Uses {@code sun.misc.Signal} through reflection, as Kafka does, because javac warns about it. */
public final class Signals {

  private Signals() {}

  /** A signal handler, which may pass the signal on. */
  public interface Handler {
    void handle(InGuest.Action previous) throws Exception;
  }

  public static void handle(String name, Handler handler) throws ReflectiveOperationException {
    Class<?> signalType = Class.forName("sun.misc.Signal");
    Class<?> handlerType = Class.forName("sun.misc.SignalHandler");
    Object signal = signalType.getConstructor(String.class).newInstance(name);
    AtomicReference<Object> previous = new AtomicReference<>();
    Object proxy =
        Proxy.newProxyInstance(
            Signals.class.getClassLoader(),
            new Class<?>[] {handlerType},
            (self, method, arguments) -> {
              handler.handle(() -> method.invoke(previous.get(), arguments));
              return null;
            });
    previous.set(
        signalType.getMethod("handle", signalType, handlerType).invoke(null, signal, proxy));
  }
}
