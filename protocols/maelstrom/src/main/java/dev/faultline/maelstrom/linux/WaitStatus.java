package dev.faultline.maelstrom.linux;

/** Why a traced thread has stopped or ended, as {@code wait4} encodes it. */
public record WaitStatus(int bits) {
  private static final int STOPPED = 0x7f;
  private static final int EVENT_SECCOMP = 7;

  /** {@code SIGTRAP} with the bit that {@code PTRACE_O_TRACESYSGOOD} adds. */
  private static final int SYSCALL_TRAP = 0x85;

  public static final WaitStatus STEP = new WaitStatus(Signals.SIGTRAP << 8 | STOPPED);

  /** Returns whether the thread has stopped after a single step, or at a breakpoint. */
  public boolean isStep() {
    return equals(STEP);
  }

  public boolean hasEnded() {
    return (bits & 0xff) != STOPPED;
  }

  /** Returns whether the seccomp filter has stopped the thread before a system call. */
  public boolean isSeccompStop() {
    return bits >> 16 == EVENT_SECCOMP;
  }

  boolean isSyscallStop() {
    return !hasEnded() && bits >> 8 == SYSCALL_TRAP;
  }

  /** Returns the signal that is about to be delivered; zero for any other stop. */
  public int stopSignal() {
    return hasEnded() || isSyscallStop() || bits >> 16 != 0 ? 0 : bits >> 8;
  }

  /** Returns the signal that has killed the thread; zero if it has exited. */
  public int fatalSignal() {
    return bits & 0x7f;
  }

  public int exitStatus() {
    return bits >> 8 & 0xff;
  }
}
