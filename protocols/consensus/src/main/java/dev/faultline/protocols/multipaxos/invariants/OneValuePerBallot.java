package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.multipaxos.Ballot;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Proposed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that under each ballot only one value is proposed for a slot, and only by the server that
 * owns the ballot (Paxos Made Simple, section 2.2: different proposals have different numbers).
 */
public final class OneValuePerBallot extends ConsensusInvariant {
  private final Map<SlotBallot, Sighting> proposals = new HashMap<>();

  private record SlotBallot(long slot, Ballot ballot) {}

  public OneValuePerBallot() {
    super(
        "multi-paxos/one-value-per-ballot",
        "Votes are counted by ballot. If one ballot carries two values, their votes add up,"
            + " and servers could consider both chosen.",
        MultiPaxosFactSummarizer::valueOfBallot,
        List.of(Proposed.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof Proposed proposed) {
      check(proposed, node, verdicts);
    }
  }

  private void check(Proposed proposed, NodeId node, Verdicts verdicts) {
    Sighting now = verdicts.sighting();
    if (!proposed.ballot().server().equals(node)) {
      verdicts.violated(
          List.of(now),
          ViolationMessage.of(
              "%s proposed under ballot %s, which belongs to another server",
              node, proposed.ballot()));
    }
    Sighting before =
        proposals.putIfAbsent(new SlotBallot(proposed.slot(), proposed.ballot()), now);
    if (before != null && !before.fact().equals(proposed)) {
      verdicts.violated(
          List.of(before, now),
          "two values were proposed for slot %d under ballot %s",
          proposed.slot(),
          proposed.ballot());
    }
  }
}
