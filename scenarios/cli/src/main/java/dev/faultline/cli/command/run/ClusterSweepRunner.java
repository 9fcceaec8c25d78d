package dev.faultline.cli.command.run;

import dev.faultline.cli.shard.FatalSeed;
import dev.faultline.cli.shard.RemoteExecutionCluster;
import dev.faultline.output.fuzz.FuzzFailureFormatter;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.sweep.SweepFolder;
import dev.faultline.output.sweep.SweepJournalEntry;
import dev.faultline.scenario.Protocols;
import dev.faultline.sweep.CheckStatus;
import dev.faultline.sweep.RunSummary;
import dev.faultline.sweep.Sweep;
import dev.faultline.sweep.SweepRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Executes the remaining runs of a sweep on a cluster, and stores each one as it arrives. */
final class ClusterSweepRunner implements RemoteExecutionCluster.SweepListener {
  private static final int MAX_SHOWN_FAILURES = 10;

  private final CliEnvironment environment;
  private final Sweep sweep;
  private final SweepRunner runner;
  private final SweepProgressReporter log;
  private final Optional<SweepFolder> folder;
  private final Function<Sweep.Run, String> replay;
  private final List<Integer> codes = new ArrayList<>();
  private long failures;

  ClusterSweepRunner(
      CliEnvironment environment,
      Sweep sweep,
      SweepRunner runner,
      SweepProgressReporter log,
      Optional<SweepFolder> folder,
      Function<Sweep.Run, String> replay) {
    this.environment = environment;
    this.sweep = sweep;
    this.runner = runner;
    this.log = log;
    this.folder = folder;
    this.replay = replay;
  }

  /** Returns the exit codes of the runs that could not be run to their end. */
  List<Integer> run(RemoteExecutionCluster cluster, Protocols protocols, Duration hangTimeout)
      throws IOException {
    List<Sweep.Run> left = runner.resume(sweep);
    // The log's lines show the progress; a bar would be broken up by those of the cluster.
    log.started(left.size()).close();
    cluster.sweep(sweep, left, protocols, hangTimeout, this);
    return codes;
  }

  @Override
  public void finished(Sweep.Run run, SweepJournalEntry entry) throws IOException {
    if (folder.isPresent()) {
      folder.get().keep(run, entry);
    }
    RunSummary summary = entry.parseSummary();
    runner.add(run, summary);
    log.finished(sweep, run, summary);
    if (summary.standing() == CheckStatus.BROKEN && ++failures <= MAX_SHOWN_FAILURES) {
      environment.complain("faultline: a run violated an invariant: " + replay.apply(run));
    }
  }

  @Override
  public void fatal(Sweep.Run run, FatalSeed fatal) {
    String what =
        fatal.hang().map(hang -> FuzzFailureFormatter.of(hang).strip()).orElse(fatal.message());
    environment.complain("faultline: " + what + "\n\n  replay  " + replay.apply(run));
    codes.add(fatal.exitCode());
  }
}
