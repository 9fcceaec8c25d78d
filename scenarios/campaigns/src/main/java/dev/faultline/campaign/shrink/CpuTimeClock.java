package dev.faultline.campaign.shrink;

import dev.faultline.scenario.Scenario;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.function.LongSupplier;

/** Measures CPU time, so that a limit cuts a search at about the same point under any load. */
public final class CpuTimeClock {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  CpuTimeClock() {}

  /** Returns this thread's CPU time in nanoseconds, or wall-clock time if it is unavailable. */
  public static long ofThread() {
    long nanos = THREADS.isCurrentThreadCpuTimeSupported() ? THREADS.getCurrentThreadCpuTime() : -1;
    return nanos < 0 ? System.nanoTime() : nanos;
  }

  /**
   * Returns the clock for shrinking a scenario. Work in other processes is measured in wall-clock
   * time.
   */
  public static LongSupplier clockFor(Scenario scenario) {
    return scenario.system().hasExternalProcesses() ? System::nanoTime : CpuTimeClock::ofThread;
  }
}
