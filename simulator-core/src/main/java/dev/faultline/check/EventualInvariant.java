package dev.faultline.check;

/**
 * An invariant of the quiescent state that can tell when it has been reached. If all are of this
 * kind, a run ends as soon as they are satisfied, so a generous time limit costs nothing.
 */
public interface EventualInvariant extends Invariant {
  /** Returns whether nothing is left to wait for. */
  boolean isSatisfied();
}
