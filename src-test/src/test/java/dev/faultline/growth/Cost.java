package dev.faultline.growth;

import com.sun.management.ThreadMXBean;
import java.io.Serializable;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.ref.Reference;
import java.util.concurrent.Callable;

/** What some work costs, in all threads of a {@link CountingJvm}. */
record Cost(long steps, long allocatedBytes, long retainedBytes) implements Serializable {
  /** The caches of the JDK and of libraries gain and lose about this much. */
  private static final long MIN_RETAINED_BYTES = 500_000;

  static Cost of(Callable<?> work) throws Exception {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long liveBefore = liveBytes();
    long allocatedBefore = threads.getTotalThreadAllocatedBytes();
    long stepsBefore = StepCounter.total();
    Object result = work.call();
    long steps = StepCounter.total() - stepsBefore;
    long allocated = threads.getTotalThreadAllocatedBytes() - allocatedBefore;
    long retained = liveBytes() - liveBefore;
    Reference.reachabilityFence(work);
    Reference.reachabilityFence(result);
    return new Cost(steps, allocated, Math.max(MIN_RETAINED_BYTES, retained));
  }

  /** Subtracts the work; the difference in retained bytes would be mostly noise. */
  Cost minus(Cost other) {
    return new Cost(steps - other.steps, allocatedBytes - other.allocatedBytes, retainedBytes);
  }

  private static long liveBytes() {
    System.gc();
    long bytes = 0;
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      bytes += pool.getType() == MemoryType.HEAP ? pool.getCollectionUsage().getUsed() : 0;
    }
    return bytes;
  }
}
