package dev.faultline.program.launcher;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lends a worker to each thread for as long as that has processes, so concurrent runs never share
 * one. The pool is static because a worker is worth keeping: it has loaded and compiled the guest.
 */
final class WorkerPool {

  static final WorkerPool SHARED = new WorkerPool();

  static final class Lease {
    final Worker worker;
    private final Thread thread = Thread.currentThread();
    private int processes;

    private Lease(Worker worker) {
      this.worker = worker;
    }
  }

  private final Map<Thread, Lease> leases = new HashMap<>();
  private final Deque<Worker> idle = new ArrayDeque<>();
  private @Nullable PatchedJdk jdk;

  private WorkerPool() {}

  synchronized Lease acquire() throws IOException {
    Lease lease = leases.get(Thread.currentThread());
    if (lease == null || !lease.worker.isHealthy()) {
      if (jdk == null) {
        jdk = PatchedJdk.prepare();
      }
      lease = new Lease(idle.isEmpty() ? new Worker(jdk.worker()) : idle.pop());
      leases.put(lease.thread, lease);
    }
    lease.processes++;
    return lease;
  }

  synchronized void release(Lease lease) {
    if (--lease.processes == 0) {
      leases.remove(lease.thread, lease);
      if (lease.worker.isHealthy()) {
        idle.push(lease.worker);
      } else {
        lease.worker.close();
      }
    }
  }
}
