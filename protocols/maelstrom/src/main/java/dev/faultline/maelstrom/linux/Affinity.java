package dev.faultline.maelstrom.linux;

import java.util.Arrays;
import java.util.BitSet;

/** The processors on which the thread that has created this object may run. */
public final class Affinity {
  private static final int MASK_BYTES = 1024;

  private final Libc libc = new Libc();
  private final long threadId = libc.syscall(Syscall.GETTID, 0, 0);

  public BitSet allowed() {
    long length =
        libc.syscall(Syscall.SCHED_GETAFFINITY, threadId, MASK_BYTES, libc.bufferAddress());
    return BitSet.valueOf(libc.buffer().slice(0, (int) Math.max(0, length)));
  }

  /** Returns the processor of the calling thread. */
  public int current() {
    return libc.syscall(Syscall.GETCPU, libc.bufferAddress(), 0) < 0 ? 0 : libc.buffer().getInt(0);
  }

  /** Sets the allowed processors, if that is permitted. */
  public void restrict(BitSet processors) {
    libc.buffer().put(0, Arrays.copyOf(processors.toByteArray(), MASK_BYTES));
    libc.syscall(Syscall.SCHED_SETAFFINITY, threadId, MASK_BYTES, libc.bufferAddress());
  }
}
