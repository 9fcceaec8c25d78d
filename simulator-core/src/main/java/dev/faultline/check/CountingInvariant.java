package dev.faultline.check;

/**
 * An invariant that observes more facts than it checks, because it needs them for its state. It
 * counts its own evaluations, so that a run in which it checked nothing is undecided.
 */
public interface CountingInvariant extends Invariant {
  long evaluations();
}
