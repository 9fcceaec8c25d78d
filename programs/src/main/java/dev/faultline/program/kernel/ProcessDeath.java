package dev.faultline.program.kernel;

/** Unwinds a thread of a process that has ended. Guests cannot catch it. */
public final class ProcessDeath extends Error {
  public ProcessDeath() {
    super(null, null, false, false);
  }
}
