package dev.faultline.campaign;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

/** What can be seen of a thread from outside. */
interface Pulse {
  /** Of the threads of this JVM. */
  Pulse OF_JVM = new OfJvm();

  /** How long the thread has had a processor since it began, nanoseconds. */
  long workedNanos(Thread thread);

  /**
   * Does it sleep, or wait for a lock or for something outside? A thread that is ready to work and
   * only gets no processor does not.
   */
  boolean waits(Thread thread);

  /** See {@link #OF_JVM}. */
  final class OfJvm implements Pulse {
    private OfJvm() {}

    @Override
    public long workedNanos(Thread thread) {
      ThreadMXBean threads = ManagementFactory.getThreadMXBean();
      return threads.isThreadCpuTimeSupported()
          ? threads.getThreadCpuTime(thread.threadId())
          : System.nanoTime();
    }

    /** Java calls a thread runnable that is inside the operating system, to read from a socket. */
    @Override
    public boolean waits(Thread thread) {
      if (thread.getState() != Thread.State.RUNNABLE) {
        return true;
      }
      StackTraceElement[] stack = thread.getStackTrace();
      return stack.length > 0 && stack[0].isNativeMethod();
    }
  }
}
