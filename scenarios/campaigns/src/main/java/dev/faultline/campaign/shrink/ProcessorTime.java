package dev.faultline.campaign.shrink;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

/** Measures CPU time, so that a limit cuts a search at about the same point under any load. */
public final class ProcessorTime {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private ProcessorTime() {}

  /** Returns this thread's CPU time in nanoseconds, or wall-clock time if it is unavailable. */
  public static long ofThread() {
    long nanos = THREADS.isCurrentThreadCpuTimeSupported() ? THREADS.getCurrentThreadCpuTime() : -1;
    return nanos < 0 ? System.nanoTime() : nanos;
  }
}
