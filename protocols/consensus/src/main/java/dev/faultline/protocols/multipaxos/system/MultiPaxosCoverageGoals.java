package dev.faultline.protocols.multipaxos.system;

import dev.faultline.check.FactCoverageGoal;
import dev.faultline.check.Sometimes;
import dev.faultline.protocols.multipaxos.MultiPaxosConfig;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.BecameLeader;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Proposed;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.ReadByLease;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Recovered;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.ReadMode;
import java.util.ArrayList;
import java.util.List;

/** The coverage goals of Multi-Paxos: situations from the papers that fuzzing should reach. */
final class MultiPaxosCoverageGoals {
  private MultiPaxosCoverageGoals() {}

  /**
   * Creates the coverage goals for one run, omitting those that these settings make unreachable.
   */
  static List<Sometimes> of(MultiPaxosConfig config) {
    List<Sometimes> goals = new ArrayList<>(always());
    if (config.reads() == ReadMode.LEASE) {
      goals.add(new FactCoverageGoal<>("multi-paxos/read-by-lease", ReadByLease.class));
    }
    return List.copyOf(goals);
  }

  private static List<Sometimes> always() {
    return List.of(
        new FactCoverageGoal<>(
            "multi-paxos/leader-elected", true, BecameLeader.class, fact -> true),
        FactCoverageGoal.again("multi-paxos/leader-replaced", BecameLeader.class),
        new FactCoverageGoal<>(
            "multi-paxos/hole-filled", false, Proposed.class, MultiPaxosCoverageGoals::fillsHole),
        new FactCoverageGoal<>(
            "multi-paxos/slots-recovered", false, Recovered.class, fact -> fact.lastSlot() > 0));
  }

  private static boolean fillsHole(Proposed proposed) {
    return proposed.value().equals(new Command.NoOp());
  }
}
