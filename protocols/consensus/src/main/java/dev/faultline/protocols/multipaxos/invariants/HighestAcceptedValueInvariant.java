package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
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
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks that a leader proposes the value with the highest ballot that a quorum had accepted for
 * the slot, and its own value only if there was none (Paxos Made Simple, section 2.2, P2c). Without
 * this check, such a bug would show only in the rare runs where it replaces a chosen value.
 *
 * <p>The check is lenient in two ways. It allows any quorum of the acceptors that promised, because
 * a leader need not wait for all. And it allows any value that was proposed earlier, because syncs
 * can finish out of order, so a promise may report an acceptance before its fact appears.
 */
public final class HighestAcceptedValueInvariant extends ConsensusInvariant.RootCause {
  private final Configurations configurations;
  private final Map<Ballot, Set<Member>> promised = new HashMap<>();

  private final Map<Long, NavigableMap<Ballot, Proposal>> proposals = new HashMap<>();

  /** For each leader, the last ballot and configuration whose promises were checked. */
  private final Map<NodeId, PromiseQuorum> checkedQuorums = new HashMap<>();

  private record Proposal(Command value, Set<Member> acceptors) {}

  private record PromiseQuorum(Ballot ballot, Electorate electorate) {}

  /**
   * @param configurations a new tracker, to which this check adds the configurations it observes
   */
  public HighestAcceptedValueInvariant(Configurations configurations) {
    super(
        "multi-paxos/highest-accepted",
        "An accepted value may already be chosen, so a new leader must propose it again. If it"
            + " proposes another, an acknowledged write could be replaced.",
        MultiPaxosFactSummarizer::valueOfSlot,
        List.of(Promised.class, Accepted.class, Proposed.class, Executed.class));
    this.configurations = configurations;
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
          ViolationMessage.of(
              "%s proposed a value for slot %d in ballot %s that is not the highest-ballot value accepted in its quorum",
              node, proposed.slot(), proposed.ballot()));
    }
  }

  /**
   * Returns the acceptors whose promises are consistent with a proposal: those that accepted no
   * other value for the slot since the proposed value was last proposed, or ever if it is new.
   */
  private static Set<Member> compatibleAcceptors(
      Proposed proposed, NavigableMap<Ballot, Proposal> slot, Set<Member> acceptors) {
    Set<Member> compatible = new LinkedHashSet<>(acceptors);
    for (Proposal earlier : slot.headMap(proposed.ballot(), false).descendingMap().values()) {
      if (earlier.value().equals(proposed.value())) {
        break;
      }
      compatible.removeAll(earlier.acceptors());
    }
    return compatible;
  }

  /**
   * Checks that a quorum promised the leader's ballot, which suffices for a slot's first proposal.
   */
  private void checkPromiseQuorum(
      PromiseQuorum quorum, Set<Member> acceptors, NodeId node, Verdicts verdicts) {
    if (quorum.equals(checkedQuorums.put(node, quorum))) {
      return;
    }
    if (!isQuorum(acceptors, quorum.electorate())) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s proposed under ballot %s, which only %s promised, and that is not a quorum",
              node, quorum.ballot(), acceptors));
    }
  }

  private static boolean isQuorum(Set<Member> acceptors, Electorate electorate) {
    Tally tally = electorate.tally(Phase.PREPARE);
    acceptors.forEach(tally::add);
    return tally.isQuorum();
  }
}
