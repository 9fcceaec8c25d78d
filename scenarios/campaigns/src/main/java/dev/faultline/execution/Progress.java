package dev.faultline.execution;

import java.util.concurrent.atomic.AtomicInteger;

/** A listener for the progress of a run or another task. */
public interface Progress {
  Progress NONE = share -> {};

  /** Reports the completed share, in [0, 1]. For a run it is the share of the fault phase. */
  void at(double share);

  /** Returns an action that reports one more of so many steps as complete. */
  default Runnable inSteps(int total) {
    AtomicInteger done = new AtomicInteger();
    return () -> at((double) done.incrementAndGet() / total);
  }
}
