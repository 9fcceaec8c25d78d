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
 * A leader proposes for a slot by the promises of a quorum of those who decide on it: the value of
 * the highest ballot that they had accepted there, and one of its own only where they had accepted
 * none (Simple, section 2.2, P2c). Without this rule a chosen value can be replaced, but seldom was
 * one chosen: this check sees the mistake itself.
 *
 * <p>A leader need not wait for every promise, so any quorum of those who promised may be the one
 * that it went by. And an acceptor can tell what it accepted before it reports that here, when a
 * later sync of its disk ends before an earlier one: so the value may be any that was proposed.
 */
public final class HighestAccepted implements Invariant {
  private final Configurations configurations;
  private final Map<Ballot, Set<Member>> promised = new HashMap<>();

  /** By slot and ballot. */
  private final Map<Long, NavigableMap<Ballot, Proposal>> proposals = new HashMap<>();

  /** By leader, whose promises were found to be enough. */
  private final Map<NodeId, Mandate> mandates = new HashMap<>();

  /** What was proposed, and who accepted it so far, each once. */
  private record Proposal(Command value, Set<Member> acceptors) {}

  private record Mandate(Ballot ballot, Electorate electorate) {}

  /**
   * @param configurations at the start of the run; it learns of later ones itself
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
    return "A value that others have accepted may be decided already, so a new leader has to go on"
        + " with it. If it takes another, a confirmed write could be replaced.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return MultiPaxosClaims.valueOfSlot(fact);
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
        judge(proposed, node, verdicts);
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

  private void judge(Proposed proposed, NodeId node, Verdicts verdicts) {
    Electorate electorate = configurations.at(proposed.slot());
    Set<Member> acceptors = promised.getOrDefault(proposed.ballot(), Set.of());
    NavigableMap<Ballot, Proposal> slot = proposals.get(proposed.slot());
    if (slot == null || slot.headMap(proposed.ballot()).isEmpty()) {
      judgeMandate(new Mandate(proposed.ballot(), electorate), acceptors, node, verdicts);
    } else if (!isQuorum(freeToTell(proposed, slot, acceptors), electorate)) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s proposed for slot %d under ballot %s, not what is highest of what a quorum accepted",
          node,
          proposed.slot(),
          proposed.ballot());
    }
  }

  /**
   * Of those who promised, all who had accepted nothing after the value was last proposed; where it
   * never was, nothing at all. If they are no quorum, no smaller set is one.
   */
  private static Set<Member> freeToTell(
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

  /** Nobody had accepted anything: it is enough that a quorum promised, be it for many slots. */
  private void judgeMandate(
      Mandate mandate, Set<Member> acceptors, NodeId node, Verdicts verdicts) {
    if (mandate.equals(mandates.put(node, mandate))) {
      return;
    }
    if (!isQuorum(acceptors, mandate.electorate())) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s proposed under ballot %s, which only %s promised",
          node,
          mandate.ballot(),
          acceptors);
    }
  }

  private static boolean isQuorum(Set<Member> acceptors, Electorate electorate) {
    Tally tally = electorate.tally(Phase.PREPARE);
    acceptors.forEach(tally::add);
    return tally.isQuorum();
  }
}
