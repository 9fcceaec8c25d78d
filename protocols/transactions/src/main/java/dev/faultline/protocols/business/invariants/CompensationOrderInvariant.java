package dev.faultline.protocols.business.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.business.BusinessFact.CannotUndo;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Declined;
import dev.faultline.protocols.business.BusinessFact.OfService;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.business.Plan;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Steps are compensated in reverse order, because later steps may depend on earlier ones
 * (Garcia-Molina and Salem 1987, section 1; section 8 for branches).
 */
final class CompensationOrderInvariant extends NamedInvariant {
  private final Plan plan;
  private final LatestStepStateIndex reports;

  CompensationOrderInvariant(String protocol, Plan plan, LatestStepStateIndex reports) {
    super(
        protocol + "/reverse-order",
        "A later step depends on the earlier ones. If those are compensated first, it is"
            + " left without its preconditions.",
        List.of(CarriedOut.class, Declined.class, Undone.class, CannotUndo.class));
    this.plan = plan;
    this.reports = reports;
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return SagaFactSummarizer.order(fact);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    OfService report = (OfService) fact;
    if (reports.add(report, verdicts.sighting()) && report instanceof Undone) {
      Set<String> successors = plan.after(report.step());
      plan.steps().stream()
          .filter(step -> step.undo().isPresent() && successors.contains(step.name()))
          .flatMap(step -> reports.done(report.id(), step.name()).stream())
          .findFirst()
          .ifPresent(later ->
              verdicts.violated(
                  List.of(later, verdicts.sighting()),
                  ViolationMessage.of(
                      "%s compensated %s for %s out of order, before %s compensated %s",
                      node,
                      report.step(),
                      report.id(),
                      later.node(),
                      ((OfService) later.fact()).step())));
    }
  }
}
