package dev.faultline.protocols.paxos.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.paxos.Ballot;
import dev.faultline.protocols.paxos.PaxosFact.Issued;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that each ballot is used by only one proposer, for only one value (section 2.2: different
 * proposals have different numbers).
 */
final class OneValuePerBallotInvariant extends ConsensusInvariant {
  private final Map<Key, Sighting> first = new HashMap<>();

  private record Key(String key, Ballot ballot) {}

  OneValuePerBallotInvariant(String protocol) {
    super(
        protocol + "/one-value-per-ballot",
        "Votes are counted by ballot. If one ballot carries two values, their votes add up,"
            + " and servers could consider both chosen.",
        PaxosFactSummarizer::valueOfBallot,
        List.of(Issued.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (!(fact instanceof Issued issued)) {
      return;
    }
    Key place = new Key(issued.key(), issued.proposal().ballot());
    Sighting before = first.putIfAbsent(place, verdicts.sighting());
    if (before != null) {
      verdicts.violated(
          List.of(before, verdicts.sighting()),
          ViolationMessage.of(
              "%s and %s both proposed a value for %s in ballot %s",
              before.node(), node, issued.key(), issued.proposal().ballot()));
    }
  }
}
