package dev.faultline.execution;

import java.util.Arrays;

/** Combines the progress of several tasks, which may run on different threads, into their mean. */
public final class ProgressAggregator {
  private final Progress combined;
  private final double[] shares;

  public ProgressAggregator(Progress combined, int tasks) {
    this.combined = combined;
    this.shares = new double[tasks];
  }

  public Progress of(int task) {
    return share -> update(task, share);
  }

  private synchronized void update(int task, double share) {
    shares[task] = share;
    combined.at(Arrays.stream(shares).average().orElse(1));
  }
}
