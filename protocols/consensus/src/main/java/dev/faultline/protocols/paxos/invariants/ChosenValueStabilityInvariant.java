package dev.faultline.protocols.paxos.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.paxos.Ballot;
import dev.faultline.protocols.paxos.PaxosFact;
import dev.faultline.protocols.paxos.PaxosFact.Issued;
import dev.faultline.protocols.paxos.PaxosFact.ProposalAccepted;
import dev.faultline.protocols.paxos.Proposal;
import dev.faultline.protocols.quorum.QuorumSystem;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks P2b of section 2.2: once a value is chosen, every proposal with a higher ballot has that
 * value. This holds because quorums intersect.
 */
final class ChosenValueStabilityInvariant extends ConsensusInvariant {
  private final AcceptedProposalTracker acceptances;
  private final Map<String, TreeMap<Ballot, Sighting>> issued = new HashMap<>();
  private final Map<String, Chosen> chosen = new HashMap<>();

  private record Chosen(Proposal proposal, Sighting sighting) {}

  ChosenValueStabilityInvariant(String protocol, QuorumSystem quorums) {
    super(
        protocol + "/chosen-stays",
        "Once a quorum has accepted a value, a client may have learned that it is chosen. A"
            + " later proposal of another value could be chosen too.",
        PaxosFactSummarizer::valueOfKey,
        List.of(Issued.class, ProposalAccepted.class));
    this.acceptances = new AcceptedProposalTracker(quorums);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((PaxosFact) fact) {
      case Issued now -> issue(now, verdicts);
      case ProposalAccepted accepted -> accept(accepted, node, verdicts);
      default -> {}
    }
  }

  private void issue(Issued now, Verdicts verdicts) {
    Sighting sighting = verdicts.sighting();
    issued
        .computeIfAbsent(now.key(), key -> new TreeMap<>())
        .put(now.proposal().ballot(), sighting);
    Chosen before = chosen.get(now.key());
    if (before != null) {
      check(before, now, List.of(before.sighting(), sighting), verdicts);
    }
  }

  private void accept(ProposalAccepted accepted, NodeId node, Verdicts verdicts) {
    String key = accepted.key();
    acceptances.add(accepted, node);
    if (chosen.containsKey(key) || !acceptances.isChosen(key, accepted.proposal())) {
      return;
    }
    Chosen now = new Chosen(accepted.proposal(), verdicts.sighting());
    chosen.put(key, now);
    for (Sighting before : issued.getOrDefault(key, new TreeMap<>()).values()) {
      check(now, (Issued) before.fact(), List.of(before, now.sighting()), verdicts);
    }
  }

  private static void check(
      Chosen chosen, Issued issued, List<Sighting> evidence, Verdicts verdicts) {
    Proposal other = issued.proposal();
    if (other.ballot().compareTo(chosen.proposal().ballot()) > 0
        && !other.value().equals(chosen.proposal().value())) {
      verdicts.violated(
          evidence,
          ViolationMessage.of(
              "%s = %s was chosen, but %s was proposed in a later ballot",
              issued.key(), chosen.proposal(), other));
    }
  }
}
