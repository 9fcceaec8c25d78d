package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.consensus.common.StaleReadCheck;
import dev.faultline.protocols.multipaxos.Ballot;
import dev.faultline.protocols.multipaxos.Configurations;
import dev.faultline.protocols.multipaxos.Electorate.Tally;
import dev.faultline.protocols.multipaxos.MultiPaxosDiagnosticFact.ReadByLateLease;
import dev.faultline.protocols.multipaxos.MultiPaxosDiagnosticFact.ReadsBegan;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Acknowledged;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.BecameLeader;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Chosen;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Executed;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.InstalledSnapshot;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.ReadByLease;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Recovered;
import dev.faultline.protocols.quorum.Phase;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a leader serves reads only after it has executed every acknowledged write, and only
 * with a quorum's confirmation or a valid lease (as in Raft: Ongaro's dissertation, sections 6.4
 * and 6.4.1). Without this check, such a bug would show only in the rare runs with a stale read.
 */
public final class LinearizableReadInvariant extends ConsensusInvariant.RootCause {
  private final Duration lease;
  private final Configurations configurations;
  private final Map<NodeId, Long> disks = new HashMap<>();
  private Ballot newest = Ballot.NONE;
  private @Nullable Sighting lastAcknowledged;

  /** The {@link Chosen} fact with the highest slot that any leader has reported. */
  private @Nullable Chosen lastChosen;

  private final Map<NodeId, Long> lastExecuted = new HashMap<>();

  /**
   * @param configurations a new tracker, to which this check adds the configurations it observes
   */
  public LinearizableReadInvariant(Configurations configurations, Duration lease) {
    super(
        "multi-paxos/reads-current",
        StaleReadCheck.REASON,
        MultiPaxosFactSummarizer::reads,
        List.of(
            Recovered.class,
            BecameLeader.class,
            Executed.class,
            InstalledSnapshot.class,
            Chosen.class,
            Acknowledged.class,
            ReadsBegan.class,
            ReadByLease.class,
            ReadByLateLease.class));
    this.lease = lease;
    this.configurations = configurations;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case Recovered recovered -> {
        disks.put(node, recovered.disk());
        lastExecuted.put(node, recovered.snapshot());
      }
      case InstalledSnapshot installed -> lastExecuted.put(node, installed.slot());
      case Chosen chosen when lastChosen == null || lastChosen.slot() < chosen.slot() ->
          lastChosen = chosen;
      case BecameLeader elected when elected.ballot().compareTo(newest) > 0 ->
          newest = elected.ballot();
      case Executed now -> execute(now, node);
      case Acknowledged acknowledged -> note(acknowledged, verdicts);
      case ReadsBegan reads -> check(reads, node, verdicts);
      case ReadByLease read -> checkLease(read.ballot(), node, verdicts);
      case ReadByLateLease read -> check(read, node, verdicts);
      default -> {}
    }
  }

  private void execute(Executed now, NodeId node) {
    lastExecuted.put(node, now.slot());
    if (now.value() instanceof Configuration configuration) {
      configurations.chosen(now.slot(), configuration);
    }
  }

  private void note(Acknowledged acknowledged, Verdicts verdicts) {
    if (lastAcknowledged == null || slot(lastAcknowledged) < acknowledged.slot()) {
      lastAcknowledged = verdicts.sighting();
    }
  }

  private static long slot(Sighting acknowledged) {
    return ((Acknowledged) acknowledged.fact()).slot();
  }

  /**
   * Checks a leader's first read. Only the newest leader must have executed all acknowledged
   * writes, because a read at an older leader arrived before the newer leader's writes.
   */
  private void check(ReadsBegan reads, NodeId node, Verdicts verdicts) {
    Sighting last = lastAcknowledged;
    if (last != null && reads.ballot().equals(newest) && slot(last) > reads.executed()) {
      verdicts.violated(
          List.of(last, verdicts.sighting()),
          ViolationMessage.of(
              "%s, leader with ballot %s, answers reads as of slot %d, although slot %d was already acknowledged",
              node, reads.ballot(), reads.executed(), slot(last)));
    } else if (reads.alone() && !isQuorumAlone(node, reads.executed() + 1)) {
      reportViolation(
          reads.ballot(),
          node,
          ViolationMessage.of("without confirming its leadership with a quorum"),
          verdicts);
    }
  }

  private boolean isQuorumAlone(NodeId node, long slot) {
    Tally tally = configurations.at(slot).tally(Phase.ACCEPT);
    tally.add(new Member(node, disks.getOrDefault(node, Member.FORMATTED)));
    return tally.isQuorum();
  }

  private void check(ReadByLateLease read, NodeId node, Verdicts verdicts) {
    ViolationMessage violation =
        StaleReadCheck.leaseViolation(lease, read.age(), read.handedOver());
    if (violation != null) {
      reportViolation(read.ballot(), node, violation, verdicts);
    } else {
      checkLease(read.ballot(), node, verdicts);
    }
  }

  /**
   * Checks that no newer leader has chosen a slot that the lease holder has not executed. A newer
   * leader as such is harmless, and can exist during a reconfiguration.
   */
  private void checkLease(Ballot ballot, NodeId node, Verdicts verdicts) {
    Chosen last = lastChosen;
    if (last != null
        && last.ballot().compareTo(ballot) > 0
        && last.slot() > lastExecuted.getOrDefault(node, 0L)) {
      reportViolation(
          ballot,
          node,
          ViolationMessage.of(
              "from its lease, although a higher ballot has chosen a slot that it has not executed"),
          verdicts);
    }
  }

  private static void reportViolation(
      Ballot ballot, NodeId node, ViolationMessage how, Verdicts verdicts) {
    verdicts.violated(
        List.of(verdicts.sighting()),
        how.withPrefix(node + ", leader with ballot " + ballot + ", answers reads "));
  }
}
