package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.multipaxos.Ballot;
import dev.faultline.protocols.multipaxos.MultiPaxosFact;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Accepted;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Chosen;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Promised;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Proposed;
import dev.faultline.protocols.quorum.Phase;
import dev.faultline.protocols.quorum.TakenQuorums;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Those whose promises let a leader propose for a slot, and those whose acceptances chose a value
 * there, have a member in common, whatever the ballots are and whoever became a member since
 * (Simple, section 2.2, P2c; Flexible, section 4).
 */
public final class QuorumsIntersect implements Invariant {
  private final Map<Ballot, Set<Member>> promised = new HashMap<>();
  private final Map<Place, Set<Member>> accepted = new HashMap<>();
  private final TakenQuorums<Long, Member> taken = new TakenQuorums<>();

  private record Place(long slot, Ballot ballot) {}

  @Override
  public String name() {
    return "multi-paxos/quorums-intersect";
  }

  @Override
  public String reason() {
    return "The servers behind a decision and those behind a new leader need one in common, who"
        + " tells of the decision. Without it, a confirmed write could be replaced.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return MultiPaxosClaims.valueOfSlot(fact);
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Promised.class, Proposed.class, Accepted.class, Chosen.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((MultiPaxosFact) fact) {
      case Promised(long disk, Ballot ballot) -> promised(ballot).add(new Member(node, disk));
      case Accepted(long disk, long slot, Ballot ballot, var value) ->
          accepted(slot, ballot).add(new Member(node, disk));
      case Proposed(long slot, Ballot ballot, var value) ->
          judge(slot, Phase.PREPARE, promised(ballot), verdicts);
      case Chosen(long slot, Ballot ballot, var value) ->
          judge(slot, Phase.ACCEPT, accepted(slot, ballot), verdicts);
      default -> {}
    }
  }

  private Set<Member> promised(Ballot ballot) {
    return promised.computeIfAbsent(ballot, absent -> new HashSet<>());
  }

  private Set<Member> accepted(long slot, Ballot ballot) {
    return accepted.computeIfAbsent(new Place(slot, ballot), absent -> new HashSet<>());
  }

  private void judge(long slot, Phase phase, Set<Member> quorum, Verdicts verdicts) {
    Sighting now = verdicts.sighting();
    Sighting apart = taken.add(slot, phase, quorum, now);
    if (apart != null) {
      verdicts.violated(
          List.of(apart, now),
          "%s and %s went by quorums for slot %d that have no member in common",
          apart.node(),
          now.node(),
          slot);
    }
  }
}
