package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.multipaxos.Ballot;
import dev.faultline.protocols.multipaxos.Configurations;
import dev.faultline.protocols.multipaxos.Electorate.Tally;
import dev.faultline.protocols.multipaxos.MultiPaxosConduct.ReadByLateLease;
import dev.faultline.protocols.multipaxos.MultiPaxosConduct.ReadsBegan;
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
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a leader serves reads only after executing all that earlier leaders acknowledged, and
 * only with a quorum's confirmation or a valid lease (as in Raft: Ongaro's dissertation, sections
 * 6.4 and 6.4.1). A violation seldom shows as a stale read, so this check detects the root cause.
 */
public final class ReadsAreCurrent implements Invariant {
  private final Configurations configurations;
  private final long leaseNanos;
  private final Map<NodeId, Long> disks = new HashMap<>();
  private Ballot newest = Ballot.NONE;
  private @Nullable Sighting lastAcknowledged;

  /** The {@link Chosen} fact with the highest slot that any leader has reported. */
  private @Nullable Chosen lastChosen;

  /** The last slot that each server has executed. */
  private final Map<NodeId, Long> executed = new HashMap<>();

  /**
   * @param configurations the initial configuration; the check adds later ones itself
   * @param lease the lease duration
   */
  public ReadsAreCurrent(Configurations configurations, Duration lease) {
    this.configurations = configurations;
    this.leaseNanos = lease.toNanos();
  }

  @Override
  public String name() {
    return "multi-paxos/reads-current";
  }

  @Override
  public String reason() {
    return "A leader that is new, or has been replaced without knowing it, may not have the latest"
        + " writes: a client could read an old value.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return MultiPaxosClaimExtractor.reads(fact);
  }

  @Override
  public boolean seesCause() {
    return true;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(
        Recovered.class,
        BecameLeader.class,
        Executed.class,
        InstalledSnapshot.class,
        Chosen.class,
        Acknowledged.class,
        ReadsBegan.class,
        ReadByLease.class,
        ReadByLateLease.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case Recovered recovered -> {
        disks.put(node, recovered.disk());
        executed.put(node, recovered.snapshot());
      }
      case InstalledSnapshot installed -> executed.put(node, installed.slot());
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
    executed.put(node, now.slot());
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
   * Checks a leader that starts to serve reads: it must have executed all acknowledged writes, and
   * have a quorum's confirmation or a lease. The first rule applies only to the newest leader,
   * because a read at an older leader arrived before the newer leader's writes.
   */
  private void check(ReadsBegan reads, NodeId node, Verdicts verdicts) {
    Sighting last = lastAcknowledged;
    if (last != null && reads.ballot().equals(newest) && slot(last) > reads.executed()) {
      verdicts.violated(
          List.of(last, verdicts.sighting()),
          "%s, leader with ballot %s, answers reads as of slot %d, and slot %d was acknowledged",
          node,
          reads.ballot(),
          reads.executed(),
          slot(last));
    } else if (reads.alone() && !isQuorumAlone(node, reads.executed() + 1)) {
      reportViolation(reads.ballot(), node, "and nobody confirmed that it still leads", verdicts);
    }
  }

  private boolean isQuorumAlone(NodeId node, long slot) {
    Tally tally = configurations.at(slot).tally(Phase.ACCEPT);
    tally.add(new Member(node, disks.getOrDefault(node, Member.FORMATTED)));
    return tally.isQuorum();
  }

  private void check(ReadByLateLease read, NodeId node, Verdicts verdicts) {
    if (read.handedOver()) {
      reportViolation(
          read.ballot(), node, "by its lease after it told another to take over", verdicts);
    } else if (read.age() >= leaseNanos) {
      String length = Durations.format(Duration.ofNanos(leaseNanos));
      reportViolation(
          read.ballot(), node, "by a lease that lasts " + length + " and is older", verdicts);
    } else {
      checkLease(read.ballot(), node, verdicts);
    }
  }

  /**
   * Checks a lease read: it is a violation if a newer leader has chosen a slot that the reading
   * leader has not executed. The mere existence of a newer leader is harmless, and can occur during
   * a reconfiguration.
   */
  private void checkLease(Ballot ballot, NodeId node, Verdicts verdicts) {
    Chosen last = lastChosen;
    if (last != null
        && last.ballot().compareTo(ballot) > 0
        && last.slot() > executed.getOrDefault(node, 0L)) {
      reportViolation(ballot, node, "by its lease while a newer leader decides", verdicts);
    }
  }

  private static void reportViolation(Ballot ballot, NodeId node, String how, Verdicts verdicts) {
    verdicts.violated(
        List.of(verdicts.sighting()),
        "%s, leader with ballot %s, answers reads %s",
        node,
        ballot,
        how);
  }
}
