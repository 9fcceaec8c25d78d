package dev.faultline.program.bridge;

import java.util.concurrent.locks.LockSupport;

/**
 * Makes a guest's platform thread, which is only a facade, stand for the virtual thread that runs
 * it.
 */
public final class ThreadAdvice {

  private ThreadAdvice() {}

  /** No other thread of a guest runs meanwhile, so pausing the processor would only waste time. */
  @BytecodeAdvice(insteadOf = "java.lang.Thread.onSpinWait")
  public static void onSpinWait() {}

  @BytecodeAdvice(insteadOf = "java.lang.Thread.currentThread")
  public static Thread currentThread() {
    Thread running = Thread.currentThread();
    Thread facade = JdkInternals.facade(running);
    return facade == null ? running : facade;
  }

  @BytecodeAdvice(after = "java.lang.Thread.<init>")
  public static void created(Thread thread) {
    if (InstrumentationHooks.isInGuest() && JdkInternals.guestId(thread) == 0) {
      InstrumentationHooks.guest.adopt(thread);
    }
  }

  /** The JVM's own ids stay as they are, because they identify the owners of monitors. */
  @BytecodeAdvice(after = "java.lang.Thread.threadId")
  public static long threadId(long real, Thread thread) {
    return JdkInternals.guestId(thread) == 0 ? real : JdkInternals.guestId(thread);
  }

  @BytecodeAdvice(after = "java.lang.Thread.isInterrupted")
  public static boolean isInterrupted(boolean own, Thread thread) {
    Thread virtual = JdkInternals.backing(thread);
    return virtual == null ? own : virtual.isInterrupted();
  }

  @BytecodeAdvice(insteadOf = "java.lang.Thread.getAllThreads")
  public static Thread[] allThreads() {
    return InstrumentationHooks.isInGuest()
        ? InstrumentationHooks.guest.threads()
        : JdkInternals.allThreads();
  }

  /** What the JDK looks up once for all processes must not come from the first one's class path. */
  @BytecodeAdvice(after = "java.lang.Thread.getContextClassLoader")
  public static ClassLoader contextClassLoader(ClassLoader loader) {
    return InstrumentationHooks.isOnCarrier() && !InstrumentationHooks.isInGuest()
        ? ClassLoader.getSystemClassLoader()
        : loader;
  }

  @BytecodeAdvice(insteadOf = "jdk.internal.misc.Unsafe.park")
  public static void park(Object unsafe, boolean isAbsolute, long time) {
    if (!Thread.currentThread().isVirtual()) {
      JdkInternals.park(unsafe, isAbsolute, time);
    } else if (isAbsolute) {
      LockSupport.parkUntil(time);
    } else if (time == 0) {
      LockSupport.park();
    } else {
      LockSupport.parkNanos(time);
    }
  }

  @BytecodeAdvice(insteadOf = "jdk.internal.misc.Unsafe.unpark")
  public static void unpark(Object unsafe, Object thread) {
    if (thread instanceof Thread facade
        && (facade.isVirtual() || JdkInternals.backing(facade) != null)) {
      LockSupport.unpark(facade.isVirtual() ? facade : JdkInternals.backing(facade));
    } else {
      JdkInternals.unpark(unsafe, thread);
    }
  }

  @BytecodeAdvice(
      before = {
        "java.lang.VirtualThread.park",
        "java.lang.VirtualThread.parkNanos",
        "java.lang.VirtualThread.tryYield",
        "java.lang.Object.wait"
      })
  public static void beforeWaiting() {
    InstrumentationHooks.requireAlive();
  }

  /**
   * The JVM's unblocker thread would hand monitors over at any time; the scheduler does it instead.
   */
  @BytecodeAdvice(insteadOf = "java.lang.VirtualThread.unblockVirtualThreads")
  public static void unblockVirtualThreads() {}
}
