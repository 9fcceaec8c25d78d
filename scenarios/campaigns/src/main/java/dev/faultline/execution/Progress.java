package dev.faultline.execution;

/** A listener for the progress of a run. */
public interface Progress {
  /** Ignores all progress. */
  Progress NONE = share -> {};

  /**
   * Reports the progress.
   *
   * @param share the completed share of the fault phase, in [0, 1]
   */
  void at(double share);
}
