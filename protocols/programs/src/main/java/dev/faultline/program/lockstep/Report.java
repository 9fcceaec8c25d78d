package dev.faultline.program.lockstep;

/** What a process tells the driver, in the order of {@code enum report} in lockstep.c. */
record Report(Kind kind, long value) {
  enum Kind {
    /** The value has its virtual process id in the upper half, and its real one in the lower. */
    STARTED,
    FORKED,
    SIGNALLED,
    POSTED,
    /** A socket had no room for its output. */
    FULL,
    WAITS,
    WAITS_FOR_SEMAPHORE,
    WRITES_WAL
  }
}
