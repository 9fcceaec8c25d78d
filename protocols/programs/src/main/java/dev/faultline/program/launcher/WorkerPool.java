package dev.faultline.program.launcher;

import dev.faultline.node.SimulatorFailureException;
import dev.faultline.simulation.external.FallbackHangTimeout;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Lends a worker to each thread for as long as that has unfinished runs, so concurrent runs never
 * share one. The pool is static because a worker is worth keeping: it has loaded and compiled the
 * guest.
 */
final class WorkerPool {

  static final WorkerPool SHARED = new WorkerPool();

  /** A run's thread, and the JVM options that the run needs. */
  private record Borrower(Thread thread, List<String> options) {}

  private record IdleWorker(WorkerJvmConnection worker, List<String> options) {}

  static final class Lease {
    final WorkerJvmConnection worker;
    private final Borrower borrower;
    private int runs;

    private Lease(WorkerJvmConnection worker, Borrower borrower) {
      this.worker = worker;
      this.borrower = borrower;
    }
  }

  private final Map<Borrower, Lease> leases = new HashMap<>();
  private final Deque<IdleWorker> idle = new ArrayDeque<>();
  private final Set<WorkerJvmConnection> workers = ConcurrentHashMap.newKeySet();

  /** The ids of the threads that wait for the JDK to be patched or a worker to start. */
  private final Set<Long> starting = ConcurrentHashMap.newKeySet();

  private final AtomicReference<FallbackHangTimeout> fallback =
      new AtomicReference<>(FallbackHangTimeout.INITIAL);

  private @Nullable PatchedJdk jdk;

  /** Lends the calling thread a worker that was started with these JVM options. */
  Lease acquire(List<String> options) {
    Borrower borrower = new Borrower(Thread.currentThread(), options);
    long thread = Thread.currentThread().threadId();
    starting.add(thread);
    try {
      Optional<Lease> reused = reuse(borrower);
      return reused.isPresent()
          ? reused.get()
          : lend(new WorkerJvmConnection(jdk().worker(options)), borrower);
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

  private synchronized Optional<Lease> reuse(Borrower borrower) {
    Lease lease = leases.get(borrower);
    if (lease != null && lease.worker.isHealthy()) {
      lease.runs++;
      return Optional.of(lease);
    }
    for (IdleWorker each : List.copyOf(idle)) {
      if (!each.worker().isHealthy()) {
        idle.remove(each);
        discard(each.worker());
      } else if (each.options().equals(borrower.options())) {
        idle.remove(each);
        return Optional.of(lend(each.worker(), borrower));
      }
    }
    // The new worker replaces one with other options, so that their number does not grow.
    Optional.ofNullable(idle.pollLast()).map(IdleWorker::worker).ifPresent(this::discard);
    return Optional.empty();
  }

  private synchronized Lease lend(WorkerJvmConnection worker, Borrower borrower) {
    Lease lease = new Lease(worker, borrower);
    lease.runs++;
    leases.put(borrower, lease);
    workers.add(worker);
    return lease;
  }

  synchronized void release(Lease lease) {
    if (--lease.runs == 0) {
      leases.remove(lease.borrower, lease);
      if (lease.worker.isHealthy()) {
        idle.push(new IdleWorker(lease.worker, lease.borrower.options()));
      } else {
        discard(lease.worker);
      }
    }
  }

  /** Ends all workers. The runs that still have one fail. */
  synchronized void discardAll() {
    idle.clear();
    leases.clear();
    List.copyOf(workers).forEach(this::discard);
  }

  private void discard(WorkerJvmConnection worker) {
    workers.remove(worker);
    worker.close();
  }

  /** Returns whether a worker is lent to the calling thread. */
  synchronized boolean isLent() {
    return leases.keySet().stream().anyMatch(each -> each.thread().equals(Thread.currentThread()));
  }

  Duration fallbackTimeout() {
    return fallback.get().duration();
  }

  /**
   * Returns whether a thread is waiting for a worker, and if so applies the timeout to its request.
   */
  boolean takeOver(long threadId, Duration hangTimeout) {
    fallback.updateAndGet(before -> before.after(hangTimeout));
    return starting.contains(threadId)
        || workers.stream().anyMatch(worker -> worker.setHangTimeout(threadId, hangTimeout));
  }
}
