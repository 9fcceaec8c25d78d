package dev.faultline.program.runtime;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.PerProcessStatic;
import dev.faultline.program.kernel.SimulatedKernel;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Signals, which reach a process from the fault {@code stop} or from itself. */
public final class SignalInterceptors {

  private static final String SIGNAL = "jdk.internal.misc.Signal.";
  private static final int TERM = 15;
  private static final int EXIT_STATUS_OFFSET = 128;

  /** HUP, INT and TERM, for which the JDK installs a handler that exits. */
  private static final Set<Integer> TERMINATING = Set.of(1, 2, TERM);

  /** QUIT, ILL, FPE and SEGV, which the JVM needs, and KILL and STOP. */
  private static final Set<Integer> RESERVED = Set.of(3, 4, 8, 11, 9, 19);

  // The dispositions of JVM_RegisterSignal.
  private static final long REFUSED = -1;
  private static final long DEFAULT = 0;
  private static final long JAVA_HANDLER = 2;

  private final SimulatedKernel kernel;
  private final ProcessLifecycle lifecycle;

  /** Those that the guest has set, by signal. */
  private final Map<Integer, Long> dispositions = new HashMap<>();

  public SignalInterceptors(SimulatedKernel kernel, ProcessLifecycle lifecycle) {
    this.kernel = kernel;
    this.lifecycle = lifecycle;
  }

  /** Handles SIGTERM. */
  public void terminate() {
    lifecycle.expectExit();
    Long disposition = dispositions.get(TERM);
    if (disposition == null) {
      lifecycle.stop();
    } else if (disposition == JAVA_HANDLER) {
      lifecycle.spawn("signal", () -> raise(TERM));
    } else if (disposition == DEFAULT) {
      lifecycle.spawn("signal", () -> Runtime.getRuntime().halt(EXIT_STATUS_OFFSET + TERM));
    }
  }

  @PerProcessStatic(SIGNAL + "handlers")
  Object handlers() {
    return JdkInternals.signalHandlers().clone();
  }

  @PerProcessStatic(SIGNAL + "signals")
  Object signals() {
    return JdkInternals.signals().clone();
  }

  @InterceptsJdkMethod(SIGNAL + "handle0")
  long setDisposition(int signal, long disposition) {
    kernel.calls().requireAvailable();
    if (RESERVED.contains(signal)) {
      return REFUSED;
    }
    long previous =
        dispositions.getOrDefault(signal, TERMINATING.contains(signal) ? JAVA_HANDLER : DEFAULT);
    dispositions.put(signal, disposition);
    return previous;
  }

  /** The JDK starts a thread for the handler, which inherits that this one is a daemon. */
  @InterceptsJdkMethod(SIGNAL + "raise0")
  void raise(int signal) {
    Thread.ofPlatform()
        .name("Signal Dispatcher")
        .daemon()
        .start(() -> JdkInternals.dispatchSignal(signal));
  }

  /**
   * Only the JDK's own handler calls this, often because a guest's handler passes the signal on.
   */
  @InterceptsJdkMethod("java.lang.Shutdown.exit")
  void exit(int status) {
    lifecycle.exit(Runtime.getRuntime(), status);
  }
}
