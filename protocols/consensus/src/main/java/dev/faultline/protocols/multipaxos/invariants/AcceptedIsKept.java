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
 * An acceptor says that it accepted something once that is on stable storage, and comes back with
 * it as long as it has its disk (Simple, section 2.5). Without this rule a chosen value can be
 * lost, but not soon: this check sees the mistake itself.
 */
public final class AcceptedIsKept implements Invariant {
  /** The last slot in which each accepted something. */
  private final Map<Member, Sighting> last = new HashMap<>();

  @Override
  public String name() {
    return "multi-paxos/accepted-kept";
  }

  @Override
  public String reason() {
    return "A server that says it has stored something is counted for a decision. If it forgets"
        + " that, a few crashes could lose a confirmed write.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return MultiPaxosClaims.slotsAccepted(fact, node);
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
      case Recovered recovered -> judge(recovered, new Member(node, recovered.disk()), verdicts);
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

  private void judge(Recovered recovered, Member acceptor, Verdicts verdicts) {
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
