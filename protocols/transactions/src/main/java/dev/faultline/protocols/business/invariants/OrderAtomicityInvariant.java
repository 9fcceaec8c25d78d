package dev.faultline.protocols.business.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.business.BusinessFact;
import dev.faultline.protocols.business.BusinessFact.CannotUndo;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Declined;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.OfService;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.business.BusinessFact.Unmatched;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Atomicity: in an order that has ended, either all steps are executed or all that have a
 * compensation are compensated (Garcia-Molina and Salem 1987, section 1).
 */
final class OrderAtomicityInvariant extends NamedInvariant {
  private final Plan plan;
  private final LatestStepStateIndex reports;
  private final UnreconciledStepIndex unmatched = new UnreconciledStepIndex();

  /** The first report of each order's end; never iterated. */
  private final Map<Txid, Sighting> ends = new HashMap<>();

  OrderAtomicityInvariant(String protocol, Plan plan, LatestStepStateIndex reports) {
    super(
        protocol + "/all-or-nothing",
        "A customer either pays and gets the goods, or keeps the money. A partial order"
            + " causes a loss for one side.",
        List.of(
            CarriedOut.class,
            Declined.class,
            Undone.class,
            CannotUndo.class,
            Unmatched.class,
            Ended.class));
    this.plan = plan;
    this.reports = reports;
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return SagaFactSummarizer.order(fact);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((BusinessFact) fact) {
      case Ended(Txid id, boolean completed) -> {
        if (ends.putIfAbsent(id, verdicts.sighting()) == null) {
          plan.steps().forEach(step -> check(id, step, verdicts));
        }
      }
      case OfService report when reports.add(report, verdicts.sighting()) ->
          check(report.id(), plan.step(report.step()), verdicts);
      case Unmatched effect -> unmatched.add(effect, verdicts.sighting());
      default -> {}
    }
  }

  private void check(Txid id, Step step, Verdicts verdicts) {
    Sighting end = ends.get(id);
    if (end != null) {
      boolean completed = ((Ended) end.fact()).completed();
      boolean done = reports.done(id, step.name()).isPresent();
      if (completed ? !done : done && step.undo().isPresent()) {
        verdicts.violated(
            Stream.concat(Stream.of(end), reports.latest(id, step.name()).stream())
                .sorted(Comparator.comparingLong(Sighting::event))
                .toList(),
            completed
                ? ViolationMessage.of(
                    "the order %s completed, but its step %s is not in effect", id, step.name())
                : ViolationMessage.of(
                    "the order %s was rolled back, but its step %s is still in effect",
                    id, step.name()));
      }
    }
  }

  /** Reconciliation may still compensate a late execution, so it is judged at quiescence. */
  @Override
  public boolean judgesRest() {
    return plan.hasUnmatchedEffects();
  }

  @Override
  public void atRest(Verdicts verdicts) {
    unmatched.requireNone(/* duplicate= */ false, verdicts);
  }
}
