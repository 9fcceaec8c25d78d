package dev.faultline.trace;

/**
 * A fault of any kind began. No node of the system reports it, so only the collectors and
 * invariants that name this class receive it, and not those that observe all facts.
 */
public record FaultStarted() implements SilentFact {
  /** Returns whether an observer of one class receives the facts of another. */
  public static boolean isObserved(Class<?> observed, Class<?> fact) {
    return fact == FaultStarted.class ? observed == fact : observed.isAssignableFrom(fact);
  }
}
