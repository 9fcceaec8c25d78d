package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.multipaxos.Ballot;
import dev.faultline.protocols.multipaxos.Configurations;
import dev.faultline.protocols.multipaxos.Electorate;
import dev.faultline.protocols.multipaxos.Electorate.Tally;
import dev.faultline.protocols.multipaxos.MultiPaxosFact;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Accepted;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Executed;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Promised;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Proposed;
import dev.faultline.protocols.quorum.Phase;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks that a leader proposes the highest-ballot value that a quorum of the slot's voters had
 * accepted, and its own value only if they had accepted none (Paxos Made Simple, section 2.2, P2c).
 * A violation seldom replaces a chosen value, so this check detects the root cause.
 *
 * <p>A leader need not wait for every promise, so any quorum of those who promised may be the one
 * that it used. And an acceptor can include an acceptance in a promise before it reports the fact,
 * when a later sync of its disk ends before an earlier one: so the value may be any that was
 * proposed.
 */
public final class HighestAccepted implements Invariant {
  private final Configurations configurations;
  private final Map<Ballot, Set<Member>> promised = new HashMap<>();

  /** The proposals, by slot and ballot. */
  private final Map<Long, NavigableMap<Ballot, Proposal>> proposals = new HashMap<>();

  /**
   * For each leader, the ballot and configuration for which its quorum of promises was last
   * checked.
   */
  private final Map<NodeId, PromiseQuorum> checkedQuorums = new HashMap<>();

  /** A proposed value and the acceptors that have accepted it so far. */
  private record Proposal(Command value, Set<Member> acceptors) {}

  private record PromiseQuorum(Ballot ballot, Electorate electorate) {}

  /**
   * @param configurations the initial configuration; the check adds later ones itself
   */
  public HighestAccepted(Configurations configurations) {
    this.configurations = configurations;
  }

  @Override
  public String name() {
    return "multi-paxos/highest-accepted";
  }

  @Override
  public String reason() {
    return "An accepted value may already be chosen, so a new leader must propose it again. If it"
        + " proposes another, an acknowledged write could be replaced.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return MultiPaxosClaimExtractor.valueOfSlot(fact);
  }

  @Override
  public boolean seesCause() {
    return true;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Promised.class, Accepted.class, Proposed.class, Executed.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((MultiPaxosFact) fact) {
      case Promised(long disk, Ballot ballot) ->
          promised
              .computeIfAbsent(ballot, absent -> new LinkedHashSet<>())
              .add(new Member(node, disk));
      case Accepted(long disk, long slot, Ballot ballot, Command value) ->
          proposal(slot, ballot, value).acceptors().add(new Member(node, disk));
      case Proposed proposed -> {
        check(proposed, node, verdicts);
        proposal(proposed.slot(), proposed.ballot(), proposed.value());
      }
      case Executed(long slot, Configuration configuration) ->
          configurations.chosen(slot, configuration);
      default -> {}
    }
  }

  private Proposal proposal(long slot, Ballot ballot, Command value) {
    return proposals
        .computeIfAbsent(slot, absent -> new TreeMap<>())
        .computeIfAbsent(ballot, absent -> new Proposal(value, new HashSet<>(4)));
  }

  private void check(Proposed proposed, NodeId node, Verdicts verdicts) {
    Electorate electorate = configurations.at(proposed.slot());
    Set<Member> acceptors = promised.getOrDefault(proposed.ballot(), Set.of());
    NavigableMap<Ballot, Proposal> slot = proposals.get(proposed.slot());
    if (slot == null || slot.headMap(proposed.ballot()).isEmpty()) {
      checkPromiseQuorum(
          new PromiseQuorum(proposed.ballot(), electorate), acceptors, node, verdicts);
    } else if (!isQuorum(compatibleAcceptors(proposed, slot, acceptors), electorate)) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s proposed for slot %d under ballot %s, not what is highest of what a quorum accepted",
          node,
          proposed.slot(),
          proposed.ballot());
    }
  }

  /**
   * Returns those of the promising acceptors that accepted no other value in the slot since this
   * value was last proposed, or none at all if the value is new. If they are not a quorum, no
   * quorum justifies the proposal.
   */
  private static Set<Member> compatibleAcceptors(
      Proposed proposed, NavigableMap<Ballot, Proposal> slot, Set<Member> acceptors) {
    Set<Member> free = new LinkedHashSet<>(acceptors);
    for (Proposal earlier : slot.headMap(proposed.ballot(), false).descendingMap().values()) {
      if (earlier.value().equals(proposed.value())) {
        break;
      }
      free.removeAll(earlier.acceptors());
    }
    return free;
  }

  /**
   * Checks that a quorum promised the leader's ballot. Slots without earlier proposals need no
   * other check.
   */
  private void checkPromiseQuorum(
      PromiseQuorum quorum, Set<Member> acceptors, NodeId node, Verdicts verdicts) {
    if (quorum.equals(checkedQuorums.put(node, quorum))) {
      return;
    }
    if (!isQuorum(acceptors, quorum.electorate())) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s proposed under ballot %s, which only %s promised",
          node,
          quorum.ballot(),
          acceptors);
    }
  }

  private static boolean isQuorum(Set<Member> acceptors, Electorate electorate) {
    Tally tally = electorate.tally(Phase.PREPARE);
    acceptors.forEach(tally::add);
    return tally.isQuorum();
  }
}
