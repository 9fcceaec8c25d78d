package dev.faultline.execution;

/** A listener for the progress of a run or another task. */
public interface Progress {
  Progress NONE = share -> {};

  /** Reports the completed share, in [0, 1]. For a run it is the share of the fault phase. */
  void at(double share);
}
