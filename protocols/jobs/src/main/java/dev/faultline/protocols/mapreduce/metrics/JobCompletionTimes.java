package dev.faultline.protocols.mapreduce.metrics;

import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricValue;
import java.util.List;
import java.util.LongSummaryStatistics;

/** The time from the scheduled submission of each job until its client has the result. */
final class JobCompletionTimes {
  record Submission(long scheduled, long ended, boolean succeeded) {}

  static final String UNFINISHED = "a job was still running when the load ended";
  static final String NO_JOB = "no job started in the measured period";
  private static final String FAILED = "a job failed or its client timed out";

  private final LongSummaryStatistics nanos = new LongSummaryStatistics();
  private int unfinished;
  private int failed;

  /** The recovery phase lifts faults and limits, so no time after the load counts. */
  JobCompletionTimes(List<Submission> jobs, long loadEnd) {
    for (Submission job : jobs) {
      nanos.accept(Math.min(job.ended(), loadEnd) - job.scheduled());
      if (job.ended() >= loadEnd) {
        unfinished++;
      } else if (!job.succeeded()) {
        failed++;
      }
    }
  }

  MetricValue mean() {
    return value(MapReduceMetrics.JOB_TIME, nanos.getAverage());
  }

  MetricValue longest() {
    return value(MapReduceMetrics.LONGEST_JOB_TIME, (double) nanos.getMax());
  }

  private MetricValue value(Metric figure, double amount) {
    if (failed == nanos.getCount()) {
      return figure.unmeasured(failed == 0 ? NO_JOB : FAILED);
    }
    return unfinished + failed == 0
        ? figure.exactly(amount)
        : figure.atLeast(amount, failed > 0 ? FAILED : UNFINISHED);
  }
}
