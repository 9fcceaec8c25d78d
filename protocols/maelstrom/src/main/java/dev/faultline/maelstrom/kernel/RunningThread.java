package dev.faultline.maelstrom.kernel;

import dev.faultline.maelstrom.linux.Libc;
import dev.faultline.maelstrom.linux.Signals;
import dev.faultline.maelstrom.linux.Syscall;

/** The traced thread that runs now. Unlike the rest of a kernel, any Java thread may use it. */
public final class RunningThread {
  /** Sends the signals; the tracer's own is in use meanwhile. */
  private static final Libc LIBC = new Libc();

  private volatile int realId;
  private volatile boolean isAborted;

  RunningThread() {}

  void set(TracedThread thread) {
    realId = thread.tracee().realId();
    if (isAborted) {
      throw new KilledFromOutsideException();
    }
  }

  void clear() {
    realId = 0;
  }

  /** Returns zero between requests. */
  public int realId() {
    return realId;
  }

  /** Stops the thread, so that the scheduler can probe it for a spin loop. */
  public void interrupt() {
    signal(Signals.SIGSTOP);
  }

  /** Makes the current request fail soon. */
  public void abort() {
    isAborted = true;
    signal(Signals.SIGKILL);
  }

  private void signal(int signal) {
    int target = realId;
    if (target != 0) {
      synchronized (LIBC) {
        LIBC.syscall(Syscall.TKILL, target, signal);
      }
    }
  }
}
