package dev.faultline.cli.shard;

import dev.faultline.campaign.fuzz.FuzzListener;
import dev.faultline.campaign.fuzz.FuzzPlan;
import dev.faultline.campaign.fuzz.FuzzResult;
import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.sweep.SweepJournalEntry;
import dev.faultline.scenario.Protocols;
import dev.faultline.sweep.Sweep;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Other machines that run the ranges of one {@code fuzz} or {@code sweep} while it waits. */
public interface RemoteExecutionCluster {
  /**
   * The result of a campaign.
   *
   * @param result covers all seeds but the fatal ones
   */
  record Campaign(FuzzResult result, List<FatalSeed> fatal) {}

  /** Receives the runs of a sweep in their order. */
  interface SweepListener {
    void finished(Sweep.Run run, SweepJournalEntry entry) throws IOException;

    void fatal(Sweep.Run run, FatalSeed fatal);
  }

  /** Waits until a machine is ready to run this code. It is called once, before any work. */
  void connect(ClassPathOption classPath) throws IOException;

  /** Runs a campaign whose strategy does not learn from runs. */
  Campaign fuzz(FuzzPlan plan, FuzzListener listener) throws IOException;

  /** Executes these runs of a sweep. */
  void sweep(
      Sweep sweep,
      List<Sweep.Run> runs,
      Protocols protocols,
      Duration hangTimeout,
      SweepListener listener)
      throws IOException;

  /** Throws if the work ended early because the cluster failed. Call it after reporting results. */
  void rethrow() throws IOException;
}
