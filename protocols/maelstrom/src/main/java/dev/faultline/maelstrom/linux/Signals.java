package dev.faultline.maelstrom.linux;

import java.util.List;

/** The signals of Linux. */
public final class Signals {
  static final int SIGTRAP = 5;
  public static final int SIGKILL = 9;
  public static final int SIGSEGV = 11;
  public static final int SIGALRM = 14;
  public static final int SIGCHLD = 17;
  public static final int SIGCONT = 18;
  public static final int SIGSTOP = 19;
  public static final int SIGURG = 23;
  public static final int SIGWINCH = 28;
  public static final int MAX = 64;

  static final long IGNORED_BY_DEFAULT = bit(SIGCHLD) | bit(SIGCONT) | bit(SIGURG) | bit(SIGWINCH);

  private static final List<String> NAMES =
      List.of(
          ("HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT"
                  + " STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS")
              .split(" "));

  private Signals() {}

  /** Returns the bit of a signal in a set. */
  static long bit(int signal) {
    return 1L << (signal - 1);
  }

  public static String name(int signal) {
    return signal <= NAMES.size() ? "SIG" + NAMES.get(signal - 1) : "signal " + signal;
  }
}
