package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.consensus.common.StaleReadCheck;
import dev.faultline.protocols.raft.RaftDiagnosticFact.ReadByLateLease;
import dev.faultline.protocols.raft.RaftDiagnosticFact.ReadsBegan;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.Committed;
import dev.faultline.protocols.raft.RaftFact.Configured;
import dev.faultline.protocols.raft.RaftFact.ReadByLease;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.time.Duration;
import java.util.List;

/**
 * Checks that a leader serves reads only after committing an entry of its own term, and only with a
 * majority's confirmation (dissertation, section 6.4) or a valid lease (section 6.4.1). Without
 * this check, such a bug would show only in the rare runs with a stale read.
 */
public final class LinearizableReadInvariant extends ConsensusInvariant.RootCause {
  private final Duration lease;
  private final Configuration initial;
  private final NodeIdMap<Configuration> configurations = new NodeIdMap<>();

  /** The last term in which each leader committed an entry of that term. */
  private final NodeIdMap<Long> committedIn = new NodeIdMap<>();

  private long newestTerm;

  public LinearizableReadInvariant(List<NodeId> initialMembers, Duration lease) {
    super(
        "raft/reads-current",
        StaleReadCheck.REASON,
        RaftFactSummarizer::reads,
        List.of(
            BecameLeader.class,
            Committed.class,
            Configured.class,
            Recovered.class,
            ReadsBegan.class,
            ReadByLease.class,
            ReadByLateLease.class));
    this.lease = lease;
    initial = Configuration.initial(initialMembers);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case Committed committed when committed.entryTerm() == committed.term() ->
          committedIn.put(node, committed.term());
      case BecameLeader elected -> newestTerm = Math.max(newestTerm, elected.term());
      case Configured configured -> configurations.put(node, configured.configuration());
      case Recovered recovered -> configurations.remove(node);
      case ReadsBegan reads -> check(reads, node, verdicts);
      case ReadByLease read when read.term() < newestTerm ->
          reportViolation(
              node,
              read.term(),
              ViolationMessage.of(
                  "from its lease, although a leader of a later term has been elected"),
              verdicts);
      case ReadByLateLease read -> check(read, node, verdicts);
      default -> {}
    }
  }

  private void check(ReadsBegan reads, NodeId node, Verdicts verdicts) {
    if (committedIn.getOrDefault(node, 0L) != reads.term()) {
      reportViolation(
          node,
          reads.term(),
          ViolationMessage.of("before it has committed an entry of its term"),
          verdicts);
    } else if (reads.alone() && !isMajorityAlone(node)) {
      reportViolation(
          node,
          reads.term(),
          ViolationMessage.of("without confirming its leadership with a quorum"),
          verdicts);
    }
  }

  private boolean isMajorityAlone(NodeId node) {
    Configuration members = configurations.getOrDefault(node, initial);
    return members.voters().size() == 1 && members.outgoing().size() <= 1;
  }

  private void check(ReadByLateLease read, NodeId node, Verdicts verdicts) {
    ViolationMessage violation =
        StaleReadCheck.leaseViolation(lease, read.age(), read.handedOver());
    if (violation != null) {
      reportViolation(node, read.term(), violation, verdicts);
    } else if (read.term() < newestTerm) {
      reportViolation(
          node,
          read.term(),
          ViolationMessage.of("from its lease, although a leader of a later term has been elected"),
          verdicts);
    }
  }

  private static void reportViolation(
      NodeId node, long term, ViolationMessage how, Verdicts verdicts) {
    verdicts.violated(
        List.of(verdicts.sighting()),
        how.withPrefix(node + ", leader of term " + term + ", answers reads "));
  }
}
