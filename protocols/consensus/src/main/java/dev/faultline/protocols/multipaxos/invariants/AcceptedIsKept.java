package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.multipaxos.MultiPaxosFact;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Accepted;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Recovered;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that an acceptor reports an acceptance only once it is durable, and recovers it as long as
 * it keeps its disk (Paxos Made Simple, section 2.5). A violation loses a chosen value only much
 * later, so this check detects the root cause.
 */
public final class AcceptedIsKept implements Invariant {
  /** For each member, the fact that reported its acceptance in the highest slot. */
  private final Map<Member, Sighting> last = new HashMap<>();

  @Override
  public String name() {
    return "multi-paxos/accepted-kept";
  }

  @Override
  public String reason() {
    return "An acceptance counts toward a quorum. If the acceptor forgets it, a few crashes could"
        + " lose an acknowledged write.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return MultiPaxosClaimExtractor.slotsAccepted(fact, node);
  }

  @Override
  public boolean seesCause() {
    return true;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Accepted.class, Recovered.class);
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
          "%s had accepted a value for slot %d and came back with slots up to %d",
          acceptor,
          slot(before),
          recovered.lastSlot());
    }
  }
}
