package dev.faultline.execution;

import dev.faultline.reports.plot.ParallelTasks;

/**
 * Ends work at its next report of progress if the thread has been interrupted, by throwing a {@link
 * java.util.concurrent.CancellationException}. It is for runs on a command's own thread, which no
 * pool can cancel.
 */
public record InterruptibleProgress(Progress progress) implements Progress {
  @Override
  public void at(double share) {
    ParallelTasks.checkInterrupt();
    progress.at(share);
  }
}
