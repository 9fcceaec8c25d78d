package dev.faultline.maelstrom.linux;

import java.util.Arrays;
import java.util.BitSet;

/** The processors on which the calling thread, and the children that it then starts, may run. */
public final class Affinity {
  private static final int MASK_BYTES = 1024;

  private Affinity() {}

  public static BitSet allowed(Libc libc) {
    long length = libc.syscall(Syscall.SCHED_GETAFFINITY, 0, MASK_BYTES, libc.bufferAddress());
    return BitSet.valueOf(libc.buffer().slice(0, (int) Math.max(0, length)));
  }

  public static int current(Libc libc) {
    return libc.syscall(Syscall.GETCPU, libc.bufferAddress(), 0) < 0 ? 0 : libc.buffer().getInt(0);
  }

  /** Restricts the thread to one processor, if that is permitted. */
  public static void pin(Libc libc, int processor) {
    BitSet mask = new BitSet();
    mask.set(processor);
    libc.buffer().put(0, Arrays.copyOf(mask.toByteArray(), MASK_BYTES));
    libc.syscall(Syscall.SCHED_SETAFFINITY, 0, MASK_BYTES, libc.bufferAddress());
  }
}
