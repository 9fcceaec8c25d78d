package dev.faultline.check;

import java.util.Optional;

/**
 * An invariant that reports what a {@link MultiInvariantChecker} found. The runner passes each fact
 * to the checker once, instead of calling {@link #on}. {@link #atRest} is called in every run that
 * waits for quiescence; {@link #judgesRest} only says whether any other run is undecided.
 */
public interface CheckerBackedInvariant extends Invariant {

  MultiInvariantChecker checker();

  /** Reports the violation that the checker found in the current fact, if any. */
  void report(Verdicts verdicts);

  /** Returns how many facts tested this invariant; without any it is undecided. */
  long evaluations();

  /**
   * Returns whether the system's settings ask for this invariant, whichever checks are selected.
   */
  boolean isRequired();

  /** Returns what limits the verdict of a run without a violation; empty if nothing does. */
  Optional<PropertyStatus> status();
}
