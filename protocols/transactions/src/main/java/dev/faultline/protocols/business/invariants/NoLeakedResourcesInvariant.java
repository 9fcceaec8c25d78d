package dev.faultline.protocols.business.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.business.BusinessFact;
import dev.faultline.protocols.business.BusinessFact.CannotUndo;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Count;
import dev.faultline.protocols.business.BusinessFact.Declined;
import dev.faultline.protocols.business.BusinessFact.Gauge;
import dev.faultline.protocols.business.BusinessFact.OfService;
import dev.faultline.protocols.business.BusinessFact.Resumed;
import dev.faultline.protocols.business.BusinessFact.SetAside;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.business.StepLedger.Shift;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Once the system is quiescent, only orders that are set aside (dead-lettered) still hold
 * resources.
 */
final class NoLeakedResourcesInvariant extends NamedInvariant {
  private final LatestStepStateIndex reports;
  private final SortedSet<Txid> aside = new TreeSet<>();
  private final SortedMap<NodeId, Sighting> held = new TreeMap<>();

  NoLeakedResourcesInvariant(String protocol, LatestStepStateIndex reports) {
    super(
        protocol + "/nothing-held",
        "A resource that is held for one order is unavailable to others. If the service"
            + " never learns the outcome, it is held forever.",
        List.of(
            CarriedOut.class,
            Declined.class,
            Undone.class,
            CannotUndo.class,
            SetAside.class,
            Resumed.class,
            Count.class));
    this.reports = reports;
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return SagaFactSummarizer.held(fact, node);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((BusinessFact) fact) {
      case OfService report -> reports.add(report, verdicts.sighting());
      case SetAside(Txid id, String step) -> aside.add(id);
      case Resumed(Txid id) -> aside.remove(id);
      case Count(Gauge gauge, long value) when gauge == Gauge.HELD ->
          held.put(node, verdicts.sighting());
      default -> {}
    }
  }

  @Override
  public boolean judgesRest() {
    return true;
  }

  @Override
  public void atRest(Verdicts verdicts) {
    held.forEach((node, last) -> {
      long count = ((Count) last.fact()).value();
      long needed = setAside(node);
      if (count > needed) {
        verdicts.violated(
            List.of(last),
            ViolationMessage.of(
                "%s still holds %d resources, %d more than the orders with a failed compensation account for",
                node, count, count - needed));
      }
    });
  }

  /** Returns the amount that a server must hold for orders that are set aside. */
  private long setAside(NodeId node) {
    return aside.stream()
        .flatMap(id -> reports.done(id).stream())
        .filter(seen -> seen.node().equals(node))
        .flatMap(seen -> ((OfService) seen.fact()).shift().stream())
        .mapToLong(Shift::taken)
        .sum();
  }
}
