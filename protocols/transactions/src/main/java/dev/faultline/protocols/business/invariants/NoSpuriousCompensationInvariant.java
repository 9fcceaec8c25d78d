package dev.faultline.protocols.business.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.business.BusinessFact;
import dev.faultline.protocols.business.BusinessFact.Asked;
import dev.faultline.protocols.business.BusinessFact.AskedToUndo;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Only steps that were requested are compensated (Garcia-Molina and Salem 1987, section 4). */
final class NoSpuriousCompensationInvariant extends NamedInvariant {

  /** The steps that were requested for each order; never iterated. */
  private final Map<Txid, Set<String>> asked = new HashMap<>();

  NoSpuriousCompensationInvariant(String protocol) {
    super(
        protocol + "/undoes-what-was-asked",
        "Not every service expects a compensation for a step that it never executed. One"
            + " that refunds anyway pays out money that it never took.",
        List.of(Asked.class, AskedToUndo.class));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return SagaFactSummarizer.request(fact);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((BusinessFact) fact) {
      case Asked(Txid id, String step) ->
          asked.computeIfAbsent(id, each -> new HashSet<>()).add(step);
      case AskedToUndo(Txid id, String step)
          when !asked.getOrDefault(id, Set.of()).contains(step) ->
          verdicts.violated(
              List.of(verdicts.sighting()),
              ViolationMessage.of(
                  "%s requested the compensation of %s for %s, although that step was never requested",
                  node, step, id));
      default -> {}
    }
  }
}
