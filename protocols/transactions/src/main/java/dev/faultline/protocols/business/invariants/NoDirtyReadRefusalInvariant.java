package dev.faultline.protocols.business.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.business.Amount;
import dev.faultline.protocols.business.BusinessFact;
import dev.faultline.protocols.business.BusinessFact.CannotUndo;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Declined;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.OfService;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.StepLedger.Shift;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * An order must not be refused for lack of a resource that other orders hold and later refund. Such
 * a refusal is a dirty read (Richardson 2018, section 4.3.1).
 */
final class NoDirtyReadRefusalInvariant extends NamedInvariant {
  private final Plan plan;
  private final LatestStepStateIndex reports;

  /** The unfinished orders with an executed step. */
  private final SortedSet<Txid> unfinished = new TreeSet<>();

  private final List<Refusal> refusals = new ArrayList<>();

  /** A step of an order that took a resource. */
  private record Taker(Txid id, String step) {
    static Taker of(Sighting seen) {
      OfService report = (OfService) seen.fact();
      return new Taker(report.id(), report.step());
    }
  }

  /**
   * A refusal that later refunds may prove to be a dirty read.
   *
   * @param others the steps that held the resource and are still undecided
   * @param evidence the refusal, and the execution and compensation of each step that has refunded
   */
  private record Refusal(
      Declined fact, Amount wanted, Map<Taker, Sighting> others, List<Sighting> evidence) {
    boolean isAbout(Shift shift) {
      return fact.shift().filter(it -> it.shelf().equals(shift.shelf())).isPresent();
    }

    boolean wasDirtyRead() {
      long back =
          evidence.stream()
              .filter(seen -> seen.fact() instanceof Undone)
              .mapToLong(seen -> shift(seen).orElseThrow().taken())
              .sum();
      return fact.shift().orElseThrow().found() + back >= wanted.count();
    }
  }

  NoDirtyReadRefusalInvariant(String protocol, Plan plan, LatestStepStateIndex reports) {
    super(
        protocol + "/refused-in-vain",
        "A customer is told that an item is sold out while it is only held by an order that"
            + " is later compensated.",
        List.of(CarriedOut.class, Declined.class, Undone.class, CannotUndo.class, Ended.class));
    this.plan = plan;
    this.reports = reports;
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return SagaFactSummarizer.left(fact);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((BusinessFact) fact) {
      case Ended(Txid id, boolean completed) -> {
        unfinished.remove(id);
        resolve(taker -> taker.id().equals(id));
      }
      case OfService report when reports.add(report, verdicts.sighting()) -> {
        switch (report) {
          case CarriedOut done -> unfinished.add(done.id());
          case Declined refused ->
              refused.shift().ifPresent(shift -> refuse(refused, shift, verdicts));
          case Undone undone -> undone.shift().ifPresent(shift -> giveBack(shift, verdicts));
          case CannotUndo stuck -> {}
        }
      }
      default -> {}
    }
  }

  private void refuse(Declined fact, Shift shift, Verdicts verdicts) {
    Map<Taker, Sighting> others = new HashMap<>();
    unfinished.stream()
        .filter(id -> !id.equals(fact.id()))
        .flatMap(id -> reports.done(id).stream())
        .filter(seen -> shift(seen).filter(it -> it.shelf().equals(shift.shelf())).isPresent())
        .forEach(seen -> others.put(Taker.of(seen), seen));
    if (!others.isEmpty()) {
      Amount wanted = plan.step(fact.step()).take().orElseThrow();
      refusals.add(
          new Refusal(fact, wanted, others, new ArrayList<>(List.of(verdicts.sighting()))));
    }
  }

  private static Optional<Shift> shift(Sighting seen) {
    return ((OfService) seen.fact()).shift();
  }

  private void giveBack(Shift shift, Verdicts verdicts) {
    Taker taker = Taker.of(verdicts.sighting());
    for (Refusal refusal : refusals) {
      Sighting taking = refusal.others().get(taker);
      if (taking != null && refusal.isAbout(shift)) {
        refusal.evidence().addAll(List.of(taking, verdicts.sighting()));
        if (refusal.wasDirtyRead()) {
          verdicts.violated(
              refusal.evidence().stream()
                  .sorted(Comparator.comparingLong(Sighting::event))
                  .toList(),
              ViolationMessage.of(
                  "%s refused the step %s for %s because it lacked %s, which other orders had taken and later returned (dirty read)",
                  verdicts.sighting().node(),
                  refusal.fact().step(),
                  refusal.fact().id(),
                  refusal.wanted()));
        }
      }
    }
    resolve(taker::equals);
  }

  private void resolve(Predicate<Taker> over) {
    refusals.forEach(refusal -> refusal.others().keySet().removeIf(over));
    refusals.removeIf(refusal -> refusal.others().isEmpty());
  }
}
