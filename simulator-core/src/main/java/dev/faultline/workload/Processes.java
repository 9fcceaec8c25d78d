package dev.faultline.workload;

import java.util.Arrays;

/**
 * The logical processes of one client. Histories know processes that do one thing at a time, and
 * nothing more after an unknown outcome; so each open operation has one to itself.
 */
final class Processes {
  private final int clients;
  private long[] free = new long[4];
  private int freeCount;
  private long unused;

  /** Those of one client among so many, by its place from 0. */
  Processes(int client, int clients) {
    this.clients = clients;
    this.unused = client;
  }

  long take() {
    if (freeCount > 0) {
      return free[--freeCount];
    }
    unused += clients;
    return unused - clients;
  }

  void giveBack(long process) {
    if (freeCount == free.length) {
      free = Arrays.copyOf(free, 2 * freeCount);
    }
    free[freeCount++] = process;
  }
}
