package dev.faultline.program.loader;

import dev.faultline.program.bridge.GeneratedClassAdvice;
import dev.faultline.program.bridge.InstrumentationHooks;
import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.GuestThread;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.kernel.WaitQueue;
import dev.faultline.program.rewrite.ClassHierarchy;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Initializes the classes of one process, by the procedure of JLS 12.4.2. */
public final class ClassInitializer {

  private final SimulatedKernel kernel;
  private final GuestClassLoader loader;
  private final WaitQueue waiters;
  private final boolean[] initialized = new boolean[ClassHierarchy.MAX_IDS];
  private final Map<Integer, GuestThread> inProgress = new HashMap<>();
  private final Map<Integer, Throwable> erroneous = new HashMap<>();
  private final Map<Class<?>, Throwable> erroneousGenerated = new HashMap<>();

  public ClassInitializer(SimulatedKernel kernel, GuestClassLoader loader) {
    this.kernel = kernel;
    this.loader = loader;
    this.waiters = new WaitQueue(kernel);
  }

  /** Returns the flags that generated code tests, by class id. */
  public boolean[] initialized() {
    return initialized;
  }

  public void initialize(@Nullable Class<?> type) {
    if (type != null && JdkInternals.generatedState(type) != GeneratedClassAdvice.INITIALIZED) {
      initializeGenerated(type);
    }
    int id = loader.idOf(type);
    if (id != ClassHierarchy.STATELESS && !initialized[id]) {
      initialize(id);
    }
  }

  public void initialize(int id) {
    kernel.requireAlive();
    GuestThread initializer = inProgress.get(id);
    if (initializer == GuestThread.current()) {
      return;
    }
    if (initializer != null) {
      waiters.await(() -> !inProgress.containsKey(id), initializer);
    }
    GuestClassLoader.StatefulClass target = loader.stateful(id);
    if (erroneous.containsKey(id)) {
      throw failedBefore(target.type(), erroneous.get(id));
    }
    if (!initialized[id]) {
      runInitializer(id, target);
    }
  }

  private void runInitializer(int id, GuestClassLoader.StatefulClass target) {
    inProgress.put(id, GuestThread.current());
    try {
      initialize(target.type().getSuperclass());
      for (int each : target.interfaces()) {
        initialize(each);
      }
      if (loader.generated.contains(target.type())) {
        // The guest has defined it in place of the class path's, so it has two kinds of guard.
        initialize(target.type());
      } else {
        target.initializer().invokeExact();
      }
      initialized[id] = true;
    } catch (Throwable thrown) {
      erroneous.put(id, thrown);
      throw thrown instanceof Error error ? error : new ExceptionInInitializerError(thrown);
    } finally {
      inProgress.remove(id);
      waiters.wakeAll();
    }
  }

  /** The thread is pinned as under the JVM's own initialization, so no other can interfere. */
  private void initializeGenerated(Class<?> type) {
    if (JdkInternals.generatedState(type) == GeneratedClassAdvice.UNDEFINED) {
      throw loader.conflict(kernel, type, "and also uses it where it has not generated it");
    }
    if (erroneousGenerated.containsKey(type)) {
      throw failedBefore(type, erroneousGenerated.get(type));
    }
    JdkInternals.generatedState(type, GeneratedClassAdvice.INITIALIZED);
    JdkInternals.pin();
    try {
      if (type.getSuperclass() != null) {
        InstrumentationHooks.initializeGenerated(type.getSuperclass());
      }
      loader.stateful(type).initializer().invokeExact();
    } catch (Throwable thrown) {
      JdkInternals.generatedState(type, GeneratedClassAdvice.UNINITIALIZED);
      erroneousGenerated.put(type, thrown);
      throw thrown instanceof Error error ? error : new ExceptionInInitializerError(thrown);
    } finally {
      JdkInternals.unpin();
    }
  }

  private static Error failedBefore(Class<?> type, Throwable cause) {
    return (Error)
        new NoClassDefFoundError("Could not initialize class " + type.getName()).initCause(cause);
  }
}
