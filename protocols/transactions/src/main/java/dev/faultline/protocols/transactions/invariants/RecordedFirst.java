package dev.faultline.protocols.transactions.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.transactions.commitment.CommitmentFact;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Recorded;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A decision to commit is on stable storage before anybody hears of it (Bernstein, Hadzilacos and
 * Goodman 1987, chapter 7). Whoever tells it earlier may forget it, and say otherwise later; this
 * rule sees the mistake itself.
 */
final class RecordedFirst implements Invariant {
  private final String protocol;
  private final Set<Txid> recorded = new HashSet<>();

  RecordedFirst(String protocol) {
    this.protocol = protocol;
  }

  @Override
  public String name() {
    return protocol + "/recorded-first";
  }

  @Override
  public String reason() {
    return "Whoever tells others of a decision before it is on disk can forget it in a crash, and"
        + " decide differently afterwards.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return CommitmentClaims.end(fact);
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Recorded.class, Decided.class);
  }

  @Override
  public boolean seesCause() {
    return true;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((CommitmentFact) fact) {
      case Recorded(Txid id) -> recorded.add(id);
      case Decided decision when decision.commit() && !recorded.remove(decision.id()) ->
          verdicts.violated(
              List.of(verdicts.sighting()),
              "%s told that %s is committed before its record was safe",
              node,
              decision.id());
      default -> {}
    }
  }
}
