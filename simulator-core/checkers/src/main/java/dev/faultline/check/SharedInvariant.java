package dev.faultline.check;

import java.util.Optional;

/**
 * An invariant that reports what a {@link SharedChecker} found. {@link #on} is called only for
 * facts in which the checker found a violation. {@link #atRest} is called in every run that waits
 * for quiescence; {@link #judgesRest} only says whether any other run is undecided.
 */
public interface SharedInvariant extends Invariant {

  /** Begins {@link CheckResult#why} of an invariant that passed but was not checked in full. */
  String WAIVED = "waived because ";

  SharedChecker checker();

  /** Returns how many facts tested this invariant; without any it is undecided. */
  long evaluations();

  /** Returns the reason, if any, why a part of the invariant was not checked in this run. */
  default Optional<String> waiver() {
    return Optional.empty();
  }

  /**
   * Returns whether the system's settings ask for this invariant, whichever checks are selected.
   */
  default boolean isRequired() {
    return false;
  }

  /**
   * Returns the reason, if any, why the invariant cannot be said to have held, although the system
   * broke no promise. A scenario that names the invariant is then undecided.
   */
  default Optional<String> whyNotEnforced() {
    return Optional.empty();
  }

  /**
   * Returns the reason, if any, why the check had to give up. The run is then undecided, and a
   * campaign counts its seed as undecided.
   */
  default Optional<String> whyUndecided() {
    return Optional.empty();
  }
}
