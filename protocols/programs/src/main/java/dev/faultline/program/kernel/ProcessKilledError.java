package dev.faultline.program.kernel;

/** Unwinds a thread of a process that has ended. Guests cannot catch it. */
public final class ProcessKilledError extends Error {
  public ProcessKilledError() {
    super(null, null, false, false);
  }
}
