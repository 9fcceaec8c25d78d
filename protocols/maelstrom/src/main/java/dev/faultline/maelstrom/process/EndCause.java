package dev.faultline.maelstrom.process;

/** Why a process ended before its node did. */
public enum EndCause {
  /** It exited, or a signal killed it. */
  EXIT,
  /** It never blocked. */
  HANG,
  /** It made a system call that is not simulated. */
  UNSUPPORTED,
  /** It exceeded a limit on its output, system calls, memory or threads. */
  LIMIT
}
