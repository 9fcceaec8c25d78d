package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.multipaxos.MultiPaxosFact;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Accepted;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Recovered;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that an acceptor still has every value that it acknowledged after a restart with the same
 * disk (Paxos Made Simple, section 2.5). Without this check, such a bug would show only much later,
 * as a lost chosen value.
 */
public final class AcceptanceDurabilityInvariant extends ConsensusInvariant.RootCause {
  /** For each member, the {@link Accepted} fact with the highest slot. */
  private final Map<Member, Sighting> last = new HashMap<>();

  public AcceptanceDurabilityInvariant() {
    super(
        "multi-paxos/accepted-kept",
        "An acceptance counts toward a quorum. If the acceptor forgets it, a few crashes could"
            + " lose an acknowledged write.",
        MultiPaxosFactSummarizer::slotsAccepted,
        List.of(Accepted.class, Recovered.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((MultiPaxosFact) fact) {
      case Accepted accepted -> note(accepted, new Member(node, accepted.disk()), verdicts);
      case Recovered recovered -> check(recovered, new Member(node, recovered.disk()), verdicts);
      default -> {}
    }
  }

  private void note(Accepted accepted, Member acceptor, Verdicts verdicts) {
    Sighting before = last.get(acceptor);
    if (before == null || slot(before) < accepted.slot()) {
      last.put(acceptor, verdicts.sighting());
    }
  }

  private static long slot(Sighting accepted) {
    return ((Accepted) accepted.fact()).slot();
  }

  private void check(Recovered recovered, Member acceptor, Verdicts verdicts) {
    Sighting before = last.get(acceptor);
    if (before != null && slot(before) > recovered.lastSlot()) {
      verdicts.violated(
          List.of(before, verdicts.sighting()),
          ViolationMessage.of(
              "%s had accepted a value for slot %d, but recovered only the slots up to %d after a restart",
              acceptor, slot(before), recovered.lastSlot()));
    }
  }
}
