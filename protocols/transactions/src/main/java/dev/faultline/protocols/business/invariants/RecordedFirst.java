package dev.faultline.protocols.business.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.business.BusinessFact;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Somebody has an order on disk before anything is done for it (Garcia-Molina and Salem 1987,
 * section 4). Whoever begins earlier may forget it in a crash; this rule sees the mistake itself.
 */
final class RecordedFirst implements Invariant {
  private final String protocol;

  /** Looked up only. */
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
    return "If the only one who knows of an order forgets it in a crash, nobody finishes what"
        + " services did for it, and nobody undoes it.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return BusinessClaims.order(fact);
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Recorded.class, CarriedOut.class);
  }

  @Override
  public boolean seesCause() {
    return true;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((BusinessFact) fact) {
      case Recorded(Txid id) -> recorded.add(id);
      case CarriedOut done when !recorded.contains(done.id()) ->
          verdicts.violated(
              List.of(verdicts.sighting()),
              "%s did %s for %s, of which nobody had a record yet",
              node,
              done.step(),
              done.id());
      default -> {}
    }
  }
}
