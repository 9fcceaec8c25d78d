package dev.faultline.output.support;

import com.sun.management.OperatingSystemMXBean;
import dev.faultline.scenario.Scenario;
import java.lang.management.ManagementFactory;
import java.util.Collection;
import java.util.function.Consumer;

/** Limits the number of jobs that run programs, because each needs a worker JVM. */
public final class ParallelJobLimit {

  private static final long BYTES_PER_JVM = 1L << 30;

  private ParallelJobLimit() {}

  /** Returns how many of the jobs fit into this machine's memory, and warns if not all do. */
  public static int apply(int jobs, Collection<Scenario> scenarios, Consumer<String> warnings) {
    return scenarios.stream().anyMatch(each -> each.system().usesWorkerJvms())
        ? apply(
            jobs,
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize(),
            warnings)
        : jobs;
  }

  static int apply(int jobs, long memoryBytes, Consumer<String> warnings) {
    int fitting = Math.clamp(memoryBytes / BYTES_PER_JVM - 1, 1, jobs);
    if (fitting < jobs) {
      warnings.accept(
          "using --jobs "
              + fitting
              + " instead of "
              + jobs
              + ": each job that runs programs needs about 1 GB of memory");
    }
    return fitting;
  }
}
