package dev.faultline.protocols.mapreduce.worker;

import dev.faultline.network.Bandwidth;
import dev.faultline.protocols.mapreduce.AttemptStatus;
import dev.faultline.protocols.mapreduce.job.Stage;
import dev.faultline.protocols.mapreduce.job.StageDependency;

/**
 * The progress of an attempt when it has read its input, and when it has computed its output. Each
 * step counts by its duration on an idle machine, except that a shuffle is a third, as in Hadoop.
 */
record TaskProgressWeights(double afterReading, double afterComputing) {
  static TaskProgressWeights of(Stage stage, long computeNanos, Bandwidth disk) {
    double computing = Math.max(1.0, (double) computeNanos);
    double writing = (double) disk.nanos(stage.outputBytes());
    double reading =
        stage.dependency() == StageDependency.SHUFFLE
            ? (computing + writing) / 2
            : (double) disk.nanos(stage.inputBytes());
    double total = reading + computing + writing;
    return new TaskProgressWeights(reading / total, (reading + computing) / total);
  }

  /** Returns the progress of an attempt that has done this fraction of a step. */
  double at(AttemptStatus.Phase phase, double fraction) {
    return switch (phase) {
      case READING -> afterReading * fraction;
      case COMPUTING -> afterReading + (afterComputing - afterReading) * fraction;
      case WRITING -> afterComputing + (1 - afterComputing) * fraction;
      case COMMIT_PENDING, COMMITTING, SUCCEEDED -> 1;
      case FAILED -> 0;
    };
  }
}
