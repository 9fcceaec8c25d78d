package dev.faultline.workload;

import java.util.Arrays;

/**
 * Allocates one client's logical process ids. In a history, a process has one operation at a time
 * and none after an unknown outcome, so each open operation needs its own id.
 */
final class LogicalProcessIdAllocator {
  private final int clients;
  private long[] free = new long[4];
  private int freeCount;
  private long unused;

  /** Creates the allocator for the client with this index, from 0, among all clients. */
  LogicalProcessIdAllocator(int client, int clients) {
    this.clients = clients;
    this.unused = client;
  }

  long acquire() {
    if (freeCount > 0) {
      return free[--freeCount];
    }
    unused += clients;
    return unused - clients;
  }

  void release(long process) {
    if (freeCount == free.length) {
      free = Arrays.copyOf(free, 2 * freeCount);
    }
    free[freeCount++] = process;
  }
}
