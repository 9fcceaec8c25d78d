package dev.faultline.program.bridge;

import java.util.concurrent.locks.LockSupport;

/**
 * Makes a guest's platform thread, which is only a facade, stand for the virtual thread that runs
 * it.
 */
public final class ThreadAdvice {

  private ThreadAdvice() {}

  @Advice(insteadOf = "java.lang.Thread.currentThread")
  public static Thread currentThread() {
    Thread running = Thread.currentThread();
    Thread facade = Vm.facade(running);
    return facade == null ? running : facade;
  }

  @Advice(after = "java.lang.Thread.<init>")
  public static void created(Thread thread) {
    if (Hooks.isInGuest() && Vm.guestId(thread) == 0) {
      Hooks.guest.adopt(thread);
    }
  }

  /** The JVM's own ids stay as they are, because they identify the owners of monitors. */
  @Advice(after = "java.lang.Thread.threadId")
  public static long threadId(long real, Thread thread) {
    return Vm.guestId(thread) == 0 ? real : Vm.guestId(thread);
  }

  @Advice(after = "java.lang.Thread.isInterrupted")
  public static boolean isInterrupted(boolean own, Thread thread) {
    Thread virtual = Vm.backing(thread);
    return virtual == null ? own : virtual.isInterrupted();
  }

  @Advice(insteadOf = "java.lang.Thread.getAllThreads")
  public static Thread[] allThreads() {
    return Hooks.isInGuest() ? Hooks.guest.threads() : Vm.allThreads();
  }

  /** What the JDK looks up once for all processes must not come from the first one's class path. */
  @Advice(after = "java.lang.Thread.getContextClassLoader")
  public static ClassLoader contextClassLoader(ClassLoader loader) {
    return Hooks.isOnCarrier() && !Hooks.isInGuest() ? ClassLoader.getSystemClassLoader() : loader;
  }

  @Advice(insteadOf = "jdk.internal.misc.Unsafe.park")
  public static void park(Object unsafe, boolean isAbsolute, long time) {
    if (!Thread.currentThread().isVirtual()) {
      Vm.park(unsafe, isAbsolute, time);
    } else if (isAbsolute) {
      LockSupport.parkUntil(time);
    } else if (time == 0) {
      LockSupport.park();
    } else {
      LockSupport.parkNanos(time);
    }
  }

  @Advice(insteadOf = "jdk.internal.misc.Unsafe.unpark")
  public static void unpark(Object unsafe, Object thread) {
    if (thread instanceof Thread facade && (facade.isVirtual() || Vm.backing(facade) != null)) {
      LockSupport.unpark(facade.isVirtual() ? facade : Vm.backing(facade));
    } else {
      Vm.unpark(unsafe, thread);
    }
  }

  @Advice(
      before = {
        "java.lang.VirtualThread.park",
        "java.lang.VirtualThread.parkNanos",
        "java.lang.VirtualThread.tryYield",
        "java.lang.Object.wait"
      })
  public static void beforeWaiting() {
    Hooks.requireAlive();
  }

  /**
   * The JVM's unblocker thread would hand monitors over at any time; the scheduler does it instead.
   */
  @Advice(insteadOf = "java.lang.VirtualThread.unblockVirtualThreads")
  public static void unblockVirtualThreads() {}
}
