package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.multipaxos.Ballot;
import dev.faultline.protocols.multipaxos.Configurations;
import dev.faultline.protocols.multipaxos.Electorate.Tally;
import dev.faultline.protocols.multipaxos.MultiPaxosFact;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Accepted;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Chosen;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Executed;
import dev.faultline.protocols.quorum.Phase;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that a value that a leader considers chosen was durably accepted under its ballot by a
 * quorum of the slot's voters (Paxos Made Simple, section 2.2; Reconfiguring a State Machine,
 * section 3).
 */
public final class ChosenByQuorum extends ConsensusInvariant {
  private final Configurations configurations;
  private final Map<SlotBallot, List<Member>> acceptances = new HashMap<>();

  private record SlotBallot(long slot, Ballot ballot) {}

  /**
   * @param configurations a new tracker, to which this check adds the configurations it observes
   */
  public ChosenByQuorum(Configurations configurations) {
    super(
        "multi-paxos/chosen-by-quorum",
        "A value is chosen once a quorum has accepted it under the same ballot. With fewer"
            + " acceptors, the others could still choose another value for the slot.",
        MultiPaxosFactSummarizer::ballotOfSlot,
        List.of(Accepted.class, Chosen.class, Executed.class));
    this.configurations = configurations;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((MultiPaxosFact) fact) {
      case Accepted accepted ->
          acceptances
              .computeIfAbsent(
                  new SlotBallot(accepted.slot(), accepted.ballot()), place -> new ArrayList<>())
              .add(new Member(node, accepted.disk()));
      case Chosen chosen -> check(chosen, node, verdicts);
      case Executed(long slot, Configuration configuration) ->
          configurations.chosen(slot, configuration);
      default -> {}
    }
  }

  private void check(Chosen chosen, NodeId node, Verdicts verdicts) {
    SlotBallot place = new SlotBallot(chosen.slot(), chosen.ballot());
    List<Member> members = acceptances.getOrDefault(place, List.of());
    Tally tally = configurations.at(chosen.slot()).tally(Phase.ACCEPT);
    members.forEach(tally::add);
    if (!tally.isQuorum()) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s considers slot %d chosen in ballot %s, although only %s accepted it",
              node, chosen.slot(), chosen.ballot(), members));
    }
  }
}
