package dev.faultline.spark.runtime;

import dev.faultline.campaign.Hang;
import dev.faultline.cli.shard.RemoteExecutionCluster;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.spark.shared.RemoteTaskRunner;
import dev.faultline.sweep.Sweep;
import dev.faultline.values.NumberFormats;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The runs of a sweep, which run on the cluster in ranges.
 *
 * @param work returns the request for some of the runs
 */
record SweepRunRanges(
    List<Sweep.Run> runs, CliEnvironment environment, Function<List<Sweep.Run>, WorkerRequest> work)
    implements SeedRangeScheduler.Job {
  /** Bounds an answer, which has an entry for each run. */
  private static final long MAX_SIZE = 500;

  /** Passes the runs to the listener, and returns why it ended early if the cluster failed. */
  Optional<IOException> run(RemoteTaskRunner tasks, RemoteExecutionCluster.SweepListener listener)
      throws IOException {
    try (SeedRangeScheduler scheduler =
        new SeedRangeScheduler(
            tasks, this, runs.size(), new SeedRangeSizer(MAX_SIZE), Optional.empty())) {
      for (int fatal = 0; fatal < SeedRangeScheduler.MAX_FATAL; ) {
        Optional<SeedRangeScheduler.Outcome> outcome;
        try {
          outcome = scheduler.next();
        } catch (IOException e) {
          return Optional.of(e);
        }
        if (outcome.isEmpty()) {
          scheduler.unexplained().ifPresent(first -> report(first, listener));
          return Optional.empty();
        }
        if (outcome.get() instanceof SeedRangeScheduler.Fatal seed) {
          report(seed, listener);
          fatal++;
        } else {
          report((SeedRangeScheduler.Done) outcome.get(), listener);
        }
      }
    }
    environment.complain(
        "faultline: giving up on the sweep after "
            + SeedRangeScheduler.MAX_FATAL
            + " runs that cannot be run to their end");
    return Optional.empty();
  }

  private void report(SeedRangeScheduler.Done done, RemoteExecutionCluster.SweepListener listener)
      throws IOException {
    List<Sweep.Run> finished = runs(done.range());
    for (int i = 0; i < finished.size(); i++) {
      listener.finished(finished.get(i), done.answer().entries().get(i));
    }
  }

  private void report(
      SeedRangeScheduler.Fatal fatal, RemoteExecutionCluster.SweepListener listener) {
    Sweep.Run run = runs.get((int) fatal.position());
    Optional<Hang> hang =
        fatal.trouble().hang().map(site -> site.in(run.point().scenario().withSeed(run.seed())));
    listener.fatal(run, fatal.trouble().describe(run.seed(), hang));
  }

  private List<Sweep.Run> runs(SeedRangeScheduler.Range range) {
    return runs.subList((int) range.from(), (int) range.end());
  }

  @Override
  public WorkerRequest work(SeedRangeScheduler.Range range) {
    return work.apply(runs(range));
  }

  @Override
  public void lost(SeedRangeScheduler.Range range, String reason) {
    environment.complain(
        "faultline: repeating a range of "
            + NumberFormats.count(range.size(), "run")
            + ": "
            + reason);
  }

  @Override
  public boolean isCancelled() {
    return environment.isCancelled();
  }
}
