package dev.faultline.maelstrom.supervisor;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;

/**
 * Assigns one processor to all nodes of a run. A supervisor and its tracee take turns, and a switch
 * between them is several times faster on one processor than across two.
 */
final class ProcessorPool {
  static final ProcessorPool SHARED = new ProcessorPool();

  private final List<Lease> leases = new ArrayList<>();

  /** The use of a processor by one process of a thread's runs. */
  static final class Lease {
    private final Thread borrower;
    final int processor;

    private Lease(Thread borrower, int processor) {
      this.borrower = borrower;
      this.processor = processor;
    }
  }

  /**
   * Returns the processor of a thread's other nodes, or else one with the fewest. Among those it
   * prefers the current one, because Linux knows which processors other commands are using.
   */
  synchronized Lease acquire(Thread borrower, BitSet allowed, int current) {
    int processor =
        leases.stream()
            .filter(lease -> lease.borrower == borrower)
            .map(lease -> lease.processor)
            .findFirst()
            .orElseGet(() ->
                allowed.stream()
                    .boxed()
                    .min(Comparator.comparingLong(this::load).thenComparing(p -> p != current))
                    .orElse(current));
    Lease lease = new Lease(borrower, processor);
    leases.add(lease);
    return lease;
  }

  synchronized void release(Lease lease) {
    leases.remove(lease);
  }

  private long load(int processor) {
    return leases.stream().filter(lease -> lease.processor == processor).count();
  }
}
