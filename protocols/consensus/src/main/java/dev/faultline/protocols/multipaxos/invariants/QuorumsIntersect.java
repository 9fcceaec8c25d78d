package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.multipaxos.Ballot;
import dev.faultline.protocols.multipaxos.MultiPaxosFact;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Accepted;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Chosen;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Promised;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Proposed;
import dev.faultline.protocols.quorum.ObservedQuorums;
import dev.faultline.protocols.quorum.Phase;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that every phase 1 quorum and every phase 2 quorum used for a slot share a member, across
 * all ballots and reconfigurations (Paxos Made Simple, section 2.2, P2c; Flexible Paxos, section
 * 4).
 */
public final class QuorumsIntersect extends ConsensusInvariant {
  private final Map<Ballot, Set<Member>> promised = new HashMap<>();
  private final Map<SlotBallot, Set<Member>> accepted = new HashMap<>();
  private final ObservedQuorums<Long, Member> taken = new ObservedQuorums<>();

  private record SlotBallot(long slot, Ballot ballot) {}

  public QuorumsIntersect() {
    super(
        "multi-paxos/quorums-intersect",
        "The quorum that chose a value and the quorum that elects a new leader must share a"
            + " server, which reports the value. Otherwise an acknowledged write could be replaced.",
        MultiPaxosFactSummarizer::valueOfSlot,
        List.of(Promised.class, Proposed.class, Accepted.class, Chosen.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((MultiPaxosFact) fact) {
      case Promised(long disk, Ballot ballot) -> promised(ballot).add(new Member(node, disk));
      case Accepted(long disk, long slot, Ballot ballot, var value) ->
          accepted(slot, ballot).add(new Member(node, disk));
      case Proposed(long slot, Ballot ballot, var value) ->
          check(slot, Phase.PREPARE, promised(ballot), verdicts);
      case Chosen(long slot, Ballot ballot, var value) ->
          check(slot, Phase.ACCEPT, accepted(slot, ballot), verdicts);
      default -> {}
    }
  }

  private Set<Member> promised(Ballot ballot) {
    return promised.computeIfAbsent(ballot, absent -> new HashSet<>());
  }

  private Set<Member> accepted(long slot, Ballot ballot) {
    return accepted.computeIfAbsent(new SlotBallot(slot, ballot), absent -> new HashSet<>());
  }

  private void check(long slot, Phase phase, Set<Member> quorum, Verdicts verdicts) {
    Sighting now = verdicts.sighting();
    Sighting disjoint = taken.add(slot, phase, quorum, now);
    if (disjoint != null) {
      verdicts.violated(
          List.of(disjoint, now),
          ViolationMessage.of(
              "%s and %s used disjoint quorums for slot %d", disjoint.node(), now.node(), slot));
    }
  }
}
