package dev.faultline.maelstrom.supervisor;

import dev.faultline.maelstrom.linux.Affinity;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ForkJoinPool;

/**
 * Assigns one processor to a run's thread and all its nodes. They take turns, and a switch between
 * them is three times as fast on one processor as across two.
 */
final class ProcessorPool {
  static final ProcessorPool SHARED = new ProcessorPool();

  static {
    // A pinned thread counts one processor. If it were the first to use the JVM's common pool, as
    // CompletableFuture does, that pool would have one thread for good.
    ForkJoinPool.commonPool();
  }

  private final Map<Thread, Lease> leases = new HashMap<>();

  /** A thread's processor, which it keeps for as long as it has nodes. */
  final class Lease implements AutoCloseable {
    private final Thread borrower = Thread.currentThread();
    private final Affinity affinity = new Affinity();
    private final BitSet allowed = affinity.allowed();
    private final int processor = leastUsed(allowed, affinity.current());
    private int holders;

    @Override
    public void close() {
      synchronized (ProcessorPool.this) {
        if (--holders == 0) {
          leases.remove(borrower);
          restrict(allowed);
        }
      }
    }

    /** The carrier of a virtual thread also runs others. */
    private void restrict(BitSet processors) {
      if (!borrower.isVirtual() && borrower.isAlive()) {
        affinity.restrict(processors);
      }
    }
  }

  /** Pins the calling thread, and so the threads and processes that it starts. */
  synchronized Lease acquire() {
    Lease lease = leases.get(Thread.currentThread());
    if (lease == null) {
      lease = new Lease();
      leases.put(lease.borrower, lease);
      BitSet processor = new BitSet();
      processor.set(lease.processor);
      lease.restrict(processor);
    }
    lease.holders++;
    return lease;
  }

  /** Prefers the current processor, because Linux knows which ones other commands are using. */
  private int leastUsed(BitSet allowed, int current) {
    return allowed.stream()
        .boxed()
        .min(Comparator.comparingLong(this::load).thenComparing(each -> each != current))
        .orElse(current);
  }

  private long load(int processor) {
    return leases.values().stream().filter(lease -> lease.processor == processor).count();
  }
}
