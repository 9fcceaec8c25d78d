package dev.faultline.program.launcher;

import dev.faultline.node.SimulatorFailureException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Lends a worker to each thread for as long as that has processes, so concurrent runs never share
 * one. The pool is static because a worker is worth keeping: it has loaded and compiled the guest.
 */
final class WorkerPool {

  static final WorkerPool SHARED = new WorkerPool();

  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

  static final class Lease {
    final WorkerJvmConnection worker;
    private final Thread thread = Thread.currentThread();
    private int processes;

    private Lease(WorkerJvmConnection worker) {
      this.worker = worker;
    }
  }

  private final Map<Thread, Lease> leases = new HashMap<>();
  private final Deque<WorkerJvmConnection> idle = new ArrayDeque<>();
  private final Set<WorkerJvmConnection> workers = ConcurrentHashMap.newKeySet();

  /** The ids of the threads that wait for the JDK to be patched or a worker to start. */
  private final Set<Long> starting = ConcurrentHashMap.newKeySet();

  private final AtomicLong longestTimeoutNanos = new AtomicLong();

  private @Nullable PatchedJdk jdk;

  Lease acquire() {
    long thread = Thread.currentThread().threadId();
    starting.add(thread);
    try {
      Optional<Lease> reused = reuse();
      return reused.isPresent() ? reused.get() : lend(new WorkerJvmConnection(jdk().worker()));
    } catch (IOException e) {
      throw new SimulatorFailureException("cannot start a worker JVM: " + e, e);
    } finally {
      starting.remove(thread);
    }
  }

  private synchronized PatchedJdk jdk() throws IOException {
    if (jdk == null) {
      jdk = PatchedJdk.prepare();
    }
    return jdk;
  }

  private synchronized Optional<Lease> reuse() {
    Lease lease = leases.get(Thread.currentThread());
    if (lease != null && lease.worker.isHealthy()) {
      lease.processes++;
      return Optional.of(lease);
    }
    while (!idle.isEmpty() && !idle.getFirst().isHealthy()) {
      discard(idle.pop());
    }
    return Optional.ofNullable(idle.poll()).map(this::lend);
  }

  private synchronized Lease lend(WorkerJvmConnection worker) {
    Lease lease = new Lease(worker);
    lease.processes++;
    leases.put(lease.thread, lease);
    workers.add(worker);
    return lease;
  }

  synchronized void release(Lease lease) {
    if (--lease.processes == 0) {
      leases.remove(lease.thread, lease);
      if (lease.worker.isHealthy()) {
        idle.push(lease.worker);
      } else {
        discard(lease.worker);
      }
    }
  }

  private void discard(WorkerJvmConnection worker) {
    workers.remove(worker);
    worker.close();
  }

  /** Returns whether a worker is lent to the calling thread. */
  synchronized boolean isLent() {
    return leases.containsKey(Thread.currentThread());
  }

  /**
   * Returns the hang timeout of runs that nobody watches, such as repetitions: the longest finite
   * one of any watched run.
   */
  Duration fallbackTimeout() {
    long longest = longestTimeoutNanos.get();
    return longest == 0 ? DEFAULT_TIMEOUT : Duration.ofNanos(longest);
  }

  /**
   * Returns whether a thread is waiting for a worker, and if so applies the timeout to its request.
   */
  boolean takeOver(long threadId, Duration hangTimeout) {
    // A run in a debugger has no timeout, which must not apply to the later runs of this JVM.
    if (hangTimeout.toNanos() < Long.MAX_VALUE) {
      longestTimeoutNanos.accumulateAndGet(hangTimeout.toNanos(), Math::max);
    }
    return starting.contains(threadId)
        || workers.stream().anyMatch(worker -> worker.setHangTimeout(threadId, hangTimeout));
  }
}
