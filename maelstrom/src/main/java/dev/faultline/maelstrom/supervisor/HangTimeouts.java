package dev.faultline.maelstrom.supervisor;

import dev.faultline.simulation.WorkerJvmSupervisor;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Passes the hang timeout of a command or test to the runs that wait for a node's process. */
public final class HangTimeouts implements WorkerJvmSupervisor {
  private static final Duration DEFAULT = Duration.ofSeconds(30);

  /** The timeout of each thread that waits, by its id. */
  private static final Map<Long, Duration> WAITING = new ConcurrentHashMap<>();

  private static final AtomicLong LONGEST_NANOS = new AtomicLong();

  @Override
  public boolean takeOver(long threadId, Duration hangTimeout) {
    // A run in a debugger has no timeout, which must not apply to the later runs of this JVM.
    if (hangTimeout.toNanos() < Long.MAX_VALUE) {
      LONGEST_NANOS.accumulateAndGet(hangTimeout.toNanos(), Math::max);
    }
    return WAITING.replace(threadId, hangTimeout) != null;
  }

  @Override
  public void discardWorkers() {
    // Each incarnation executes its program anew.
  }

  static void beginWait() {
    long longest = LONGEST_NANOS.get();
    WAITING.put(
        Thread.currentThread().threadId(), longest == 0 ? DEFAULT : Duration.ofNanos(longest));
  }

  static Duration current() {
    return WAITING.getOrDefault(Thread.currentThread().threadId(), DEFAULT);
  }

  static void endWait() {
    WAITING.remove(Thread.currentThread().threadId());
  }
}
