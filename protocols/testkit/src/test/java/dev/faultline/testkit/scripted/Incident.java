package dev.faultline.testkit.scripted;

import dev.faultline.servicelevel.OperationSubject;
import java.util.Optional;

/**
 * What happens to the operations of a subject that reach the system in a period.
 *
 * @param probability with which it affects each of them
 * @param delay what a {@link Symptom#DELAY} adds to the response time
 * @param fault when the fault that causes it is active; empty if it happens without one
 */
record Incident(
    Symptom symptom,
    OperationSubject subject,
    Interval period,
    double probability,
    long delay,
    Optional<Interval> fault) {
  enum Symptom {
    /** A fast error. */
    ERROR,
    /** No response. */
    TIMEOUT,
    /** The operation waits for the end of the incident. */
    STALL,
    DELAY,
    /** The fault is harmless. */
    NONE
  }

  boolean isOutage() {
    return probability == 1 && symptom != Symptom.DELAY && symptom != Symptom.NONE;
  }

  /** Returns when the fault starts, or else the incident. */
  long start() {
    return fault.orElse(period).from();
  }
}
