package dev.faultline.maelstrom.linux;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The thread that traces one tree of processes. Linux accepts {@code ptrace} requests only from
 * that thread, and kills the processes when it ends.
 */
public final class Tracer {
  /** {@code __WALL | __WNOTHREAD}: the threads that this thread traces, and no other children. */
  private static final int OWN_TRACEES = 0x6000_0000;

  private final Libc libc = new Libc();

  /** What other threads reported while one was awaited: their first stop, or their end. */
  private final Map<Integer, WaitStatus> unclaimed = new HashMap<>();

  /** The threads that have not been reaped, and whose ids therefore cannot have been reused. */
  private final Set<Integer> unreaped = new HashSet<>();

  public Libc libc() {
    return libc;
  }

  public Tracee tracee(int threadId) {
    unreaped.add(threadId);
    return new Tracee(this, threadId);
  }

  /**
   * Waits for a thread to stop or end. It waits for any, because Linux reports the end of a main
   * thread only after the others have been reaped.
   */
  WaitStatus await(int threadId) {
    WaitStatus earlier = unclaimed.isEmpty() ? null : unclaimed.remove(threadId);
    if (earlier != null) {
      return earlier;
    }
    while (true) {
      int reporter = (int) Errno.check(awaitAny(), "wait4");
      WaitStatus status = new WaitStatus(libc.buffer().getInt(0));
      if (status.hasEnded()) {
        unreaped.remove(reporter);
      } else {
        unreaped.add(reporter);
      }
      if (reporter == threadId) {
        return status;
      }
      unclaimed.put(reporter, status);
    }
  }

  /** Kills and reaps all tracees, including any that is just being created. */
  public void killAll() {
    unreaped.forEach(libc::kill);
    for (long reporter = awaitAny(); reporter > 0; reporter = awaitAny()) {
      if (!new WaitStatus(libc.buffer().getInt(0)).hasEnded()) {
        libc.kill((int) reporter);
      }
    }
    unreaped.clear();
  }

  private long awaitAny() {
    return libc.syscall(Syscall.WAIT4, -1, libc.bufferAddress(), OWN_TRACEES);
  }
}
