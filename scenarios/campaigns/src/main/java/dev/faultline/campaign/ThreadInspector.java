package dev.faultline.campaign;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;

/** Inspects the CPU time and the state of another thread. */
interface ThreadInspector {
  ThreadInspector OF_JVM = new OfJvm();

  /** Returns the CPU time that the thread has used, in nanoseconds. */
  long cpuNanos(Thread thread);

  /** Returns whether the thread sleeps or is blocked on a lock or I/O, not merely descheduled. */
  boolean isBlocked(Thread thread);

  /** Returns the thread's stack, innermost frame first. */
  default List<StackTraceElement> stack(Thread thread) {
    return List.of(thread.getStackTrace());
  }

  final class OfJvm implements ThreadInspector {
    private OfJvm() {}

    @Override
    public long cpuNanos(Thread thread) {
      ThreadMXBean threads = ManagementFactory.getThreadMXBean();
      return threads.isThreadCpuTimeSupported()
          ? threads.getThreadCpuTime(thread.threadId())
          : System.nanoTime();
    }

    /** Also inspects the stack, because a thread that is blocked in a native call is RUNNABLE. */
    @Override
    public boolean isBlocked(Thread thread) {
      if (thread.getState() != Thread.State.RUNNABLE) {
        return true;
      }
      StackTraceElement[] stack = thread.getStackTrace();
      return stack.length > 0 && stack[0].isNativeMethod();
    }
  }
}
