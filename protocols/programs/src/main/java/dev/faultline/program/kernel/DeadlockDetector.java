package dev.faultline.program.kernel;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.wire.FailureKind;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds cycles of threads that wait, without a timeout, for each other's monitors, locks or
 * classes.
 */
final class DeadlockDetector {

  /** Finding the owner of a monitor is expensive, and most waits are short. */
  private static final long DELAY_NANOS = 500_000_000;

  private final SimulatedKernel kernel;
  private final Collection<GuestThread> threads;
  private boolean isScheduled;

  DeadlockDetector(SimulatedKernel kernel, Collection<GuestThread> threads) {
    this.kernel = kernel;
    this.threads = threads;
  }

  void switchedFrom(GuestThread thread) {
    if (!isScheduled && waitsForThread(thread)) {
      isScheduled = true;
      kernel.timers().after(DELAY_NANOS, this::detect);
    }
  }

  private static boolean waitsForThread(GuestThread thread) {
    return thread.isBlocked() || thread.awaited != null || thread.awaitedLock() != null;
  }

  private void detect() {
    isScheduled = false;
    List<GuestThread> waiting = threads.stream().filter(DeadlockDetector::waitsForThread).toList();
    if (waiting.size() < 2) {
      return;
    }
    Map<GuestThread, GuestThread> waitsFor = RealMachineAccess.call(() -> waitForGraph(waiting));
    for (GuestThread first : waiting) {
      Set<GuestThread> path = new LinkedHashSet<>();
      GuestThread next = first;
      while (next != null && path.add(next)) {
        next = waitsFor.get(next);
      }
      if (next == first
          && path.size() > 1
          && path.stream().noneMatch(GuestThread::isInterruptible)) {
        report(path);
        return;
      }
    }
  }

  private static Map<GuestThread, GuestThread> waitForGraph(List<GuestThread> waiting) {
    IdentityHashMap<@Nullable Object, GuestThread> owners = new IdentityHashMap<>();
    for (GuestThread thread : waiting) {
      for (Object monitor : JdkInternals.monitors(JdkInternals.snapshot(thread.virtual))) {
        Object locked = JdkInternals.lockedObject(monitor);
        if (locked != null && locked != awaitedMonitor(thread)) {
          owners.put(locked, thread);
        }
      }
    }
    Map<GuestThread, GuestThread> edges = new HashMap<>();
    for (GuestThread thread : waiting) {
      Optional.ofNullable(thread.awaitedLock())
          .map(JdkInternals::owner)
          .map(GuestThread::of)
          .or(() ->
              Optional.ofNullable(
                  thread.isBlocked() ? owners.get(awaitedMonitor(thread)) : thread.awaited))
          .ifPresent(owner -> edges.put(thread, owner));
    }
    return edges;
  }

  private static @Nullable Object awaitedMonitor(GuestThread thread) {
    return thread.isBlocked()
        ? JdkInternals.blockedOn(JdkInternals.snapshot(thread.virtual))
        : null;
  }

  private void report(Set<GuestThread> cycle) {
    kernel.fail(
        FailureKind.DEADLOCK,
        cycle.stream()
            .map(each -> "\"" + each.visible().getName() + "\"")
            .collect(Collectors.joining(", ", "has a deadlock of the threads ", "")),
        cycle.stream().map(GuestStackTraceFormatter::of).collect(Collectors.joining()));
  }
}
