package dev.faultline.protocols.paxos.system;

import dev.faultline.check.FactCoverageGoal;
import dev.faultline.check.Sometimes;
import dev.faultline.protocols.paxos.PaxosFact.BallotStarted;
import dev.faultline.protocols.paxos.PaxosFact.Learned;
import dev.faultline.protocols.paxos.PaxosFact.Promised;
import dev.faultline.protocols.paxos.PaxosFact.Started;
import dev.faultline.values.NodeId;
import java.util.List;

/** The coverage goals of Paxos: situations from the paper that fuzzing should reach. */
public final class PaxosCoverageGoals {
  PaxosCoverageGoals() {}

  /**
   * Creates the coverage goals for one run.
   *
   * @param protocol the prefix of their names
   * @param learners the servers that are notified of decisions
   */
  public static List<Sometimes> of(String protocol, List<NodeId> learners) {
    return List.of(
        new FactCoverageGoal<>(protocol + "/decided", true, Learned.class, fact -> true),
        new FactCoverageGoal<>(
            protocol + "/ballot-repeated",
            false,
            BallotStarted.class,
            fact -> fact.ballot().round() > 1),
        new FactCoverageGoal<>(
            protocol + "/acceptance-told",
            false,
            Promised.class,
            fact -> fact.accepted().isPresent()),
        new FactCoverageGoal<>(
            protocol + "/state-recovered", false, Started.class, fact -> fact.instances() > 0),
        new AllLearnedCoverageGoal(protocol, learners));
  }
}
