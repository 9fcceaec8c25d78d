package dev.faultline.protocols.raft.system;

import dev.faultline.check.FactCoverageGoal;
import dev.faultline.check.Sometimes;
import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.raft.RaftFact.AddGivenUp;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.ConfigurationCommitted;
import dev.faultline.protocols.raft.RaftFact.ReadByLease;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
import dev.faultline.protocols.raft.RaftFact.SnapshotLoaded;
import dev.faultline.protocols.raft.RaftFact.TransferStarted;
import dev.faultline.protocols.raft.RaftFact.Truncated;
import dev.faultline.protocols.replicated.ReadMode;
import java.util.ArrayList;
import java.util.List;

/** The coverage goals of Raft: situations from the paper that fuzzing should reach. */
final class RaftCoverageGoals {
  private RaftCoverageGoals() {}

  /**
   * Creates the coverage goals for one run, omitting those that these settings make unreachable.
   */
  static List<Sometimes> of(RaftConfig config) {
    List<Sometimes> goals = new ArrayList<>(always());
    if (config.snapshotEvery() > 0) {
      goals.add(new FactCoverageGoal<>("raft/snapshot-installed", SnapshotInstalled.class));
      goals.add(new FactCoverageGoal<>("raft/snapshot-loaded", SnapshotLoaded.class));
    }
    if (config.reads() == ReadMode.LEASE) {
      goals.add(new FactCoverageGoal<>("raft/read-by-lease", ReadByLease.class));
    }
    return List.copyOf(goals);
  }

  private static List<Sometimes> always() {
    return List.of(
        new FactCoverageGoal<>("raft/leader-elected", true, BecameLeader.class, fact -> true),
        FactCoverageGoal.again("raft/leader-replaced", BecameLeader.class),
        new FactCoverageGoal<>("raft/entries-removed", Truncated.class),
        new FactCoverageGoal<>(
            "raft/log-recovered", false, Recovered.class, fact -> fact.lastIndex() > 0),
        new FactCoverageGoal<>("raft/members-changed", ConfigurationCommitted.class),
        new FactCoverageGoal<>("raft/add-given-up", AddGivenUp.class),
        new FactCoverageGoal<>("raft/transfer-started", TransferStarted.class));
  }
}
