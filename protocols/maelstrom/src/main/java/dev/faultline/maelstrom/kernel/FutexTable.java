package dev.faultline.maelstrom.kernel;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The threads that wait on futexes, in the order in which they began to. */
public final class FutexTable {
  public static final int ANY_BIT = -1;

  private final Map<TracedThread, Waiter> waiters = new LinkedHashMap<>();

  private record Waiter(long address, int bits) {}

  public void enqueue(TracedThread thread, long address, int bits) {
    waiters.put(thread, new Waiter(address, bits));
  }

  public void cancel(TracedThread thread) {
    waiters.remove(thread);
  }

  /** Wakes up to a number of the threads of a process, and returns how many it woke. */
  public int wake(TracedProcess process, long address, int bits, int limit) {
    return wake(find(thread -> thread.process() == process, address, bits, limit));
  }

  /**
   * Wakes all threads of other processes that wait at an address. A fork has its shared memory at
   * the same address as its parent, and a spurious wake-up is allowed.
   */
  public void wakeOtherProcesses(TracedProcess process, long address) {
    wake(find(thread -> thread.process() != process, address, ANY_BIT, Integer.MAX_VALUE));
  }

  /** Wakes the threads that wait for a thread to exit. */
  public void wakeJoiners(TracedThread exited) {
    wake(exited.process(), exited.clearIdAddress(), ANY_BIT, Integer.MAX_VALUE);
  }

  /** Moves up to a number of waiters to another futex, and returns how many it moved. */
  public int requeue(TracedProcess process, long from, long to, int limit) {
    List<TracedThread> moved = find(thread -> thread.process() == process, from, ANY_BIT, limit);
    moved.forEach(thread -> enqueue(thread, to, ANY_BIT));
    return moved.size();
  }

  private int wake(List<TracedThread> threads) {
    for (TracedThread thread : threads) {
      cancel(thread);
      thread.wake(SyscallResult.SUCCESS);
    }
    return threads.size();
  }

  private List<TracedThread> find(
      Predicate<TracedThread> scope, long address, int bits, int limit) {
    List<TracedThread> found = new ArrayList<>();
    waiters.forEach((thread, waiter) -> {
      if (waiter.address() == address
          && (waiter.bits() & bits) != 0
          && found.size() < limit
          && scope.test(thread)) {
        found.add(thread);
      }
    });
    return found;
  }
}
