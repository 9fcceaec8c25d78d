package dev.faultline.protocols.business.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.business.BusinessFact.About;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.BusinessFact.Resumed;
import dev.faultline.protocols.business.BusinessFact.SetAside;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Every recorded order ends, or is explicitly set aside for an operator (Garcia-Molina and Salem
 * 1987, section 6).
 */
final class OrderTerminationInvariant extends NamedInvariant {
  /** The orders that have ended; never iterated. */
  private final Set<Txid> ended = new HashSet<>();

  private final SortedMap<Txid, Sighting> open = new TreeMap<>();

  OrderTerminationInvariant(String protocol) {
    super(
        protocol + "/all-end",
        "The steps of an order that never ends are neither completed nor compensated, and"
            + " no operator is alerted.",
        List.of(Recorded.class, SetAside.class, Resumed.class, Ended.class));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return SagaFactSummarizer.order(fact);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    Txid id = ((About) fact).id();
    if (fact instanceof Ended) {
      ended.add(id);
    }
    if (ended.contains(id)) {
      open.remove(id);
    } else {
      open.put(id, verdicts.sighting());
    }
  }

  @Override
  public boolean judgesRest() {
    return true;
  }

  @Override
  public void atRest(Verdicts verdicts) {
    open.values().stream()
        .filter(seen -> !(seen.fact() instanceof SetAside))
        .findFirst()
        .ifPresent(seen ->
            verdicts.violated(
                List.of(seen),
                ViolationMessage.of(
                    "%s %s, but that order never finished", seen.node(), seen.fact().describe())));
  }
}
