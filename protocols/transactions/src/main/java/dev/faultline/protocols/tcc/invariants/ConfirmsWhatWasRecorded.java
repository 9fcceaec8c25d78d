package dev.faultline.protocols.tcc.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.tcc.TccFact.Confirmed;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * No service confirms before the coordinator has its decision on disk. What is not there counts as
 * cancelled after a crash, and the services that have not heard of it give back what they reserved.
 */
final class ConfirmsWhatWasRecorded implements Invariant {
  private final String protocol;
  private final Set<Txid> recorded = new HashSet<>();

  ConfirmsWhatWasRecorded(String protocol) {
    this.protocol = protocol;
  }

  @Override
  public String name() {
    return protocol + "/confirms-what-was-recorded";
  }

  @Override
  public String reason() {
    return "A coordinator that crashes forgets what is not on its disk, and cancels at some"
        + " services what others have confirmed.";
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case Recorded(Txid id) -> Optional.of(new Claim("order " + id, "recorded"));
      case Confirmed(Txid id, String step) ->
          Optional.of(new Claim("order " + id, "confirmed " + step));
      default -> Optional.empty();
    };
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Recorded.class, Confirmed.class);
  }

  @Override
  public boolean seesCause() {
    return true;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case Recorded(Txid id) -> recorded.add(id);
      case Confirmed(Txid id, String step) when !recorded.contains(id) ->
          verdicts.violated(
              List.of(verdicts.sighting()),
              "%s confirmed %s for %s before the decision was safe",
              node,
              step,
              id);
      default -> {}
    }
  }
}
