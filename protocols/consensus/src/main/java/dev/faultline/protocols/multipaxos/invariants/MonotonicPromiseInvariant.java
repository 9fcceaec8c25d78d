package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.multipaxos.Ballot;
import dev.faultline.protocols.multipaxos.MultiPaxosFact;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Accepted;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Promised;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Recovered;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that an acceptor's promised ballot never decreases, even across restarts, as long as it
 * keeps its disk (Paxos Made Simple, section 2.2, P1a, and section 2.5).
 */
public final class MonotonicPromiseInvariant extends ConsensusInvariant {
  private final Map<Member, Kept> acceptors = new HashMap<>();

  private record Kept(Ballot ballot, Sighting seen) {}

  public MonotonicPromiseInvariant() {
    super(
        "multi-paxos/promises-grow",
        "An acceptor must keep its promises across restarts. If it follows an earlier leader"
            + " again, that leader can choose a value that later leaders do not know of.",
        MultiPaxosFactSummarizer::ballotOfServer,
        List.of(Promised.class, Accepted.class, Recovered.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((MultiPaxosFact) fact) {
      case Promised promised ->
          check(new Member(node, promised.disk()), promised.ballot(), verdicts);
      case Accepted accepted ->
          check(new Member(node, accepted.disk()), accepted.ballot(), verdicts);
      case Recovered recovered ->
          check(new Member(node, recovered.disk()), recovered.promised(), verdicts);
      default -> {}
    }
  }

  private void check(Member acceptor, Ballot ballot, Verdicts verdicts) {
    Sighting now = verdicts.sighting();
    Kept before = acceptors.put(acceptor, new Kept(ballot, now));
    if (before != null && ballot.compareTo(before.ballot()) < 0) {
      verdicts.violated(
          List.of(before.seen(), now),
          "the promise of %s went back from ballot %s to %s",
          acceptor,
          before.ballot(),
          ballot);
    }
  }
}
