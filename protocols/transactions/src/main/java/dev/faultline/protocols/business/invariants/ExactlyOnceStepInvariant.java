package dev.faultline.protocols.business.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.business.BusinessFact.CannotUndo;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Declined;
import dev.faultline.protocols.business.BusinessFact.OfService;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.business.BusinessFact.Unmatched;
import dev.faultline.protocols.business.Plan;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A step is executed at most once and compensated at most once. Nothing is returned before it was
 * taken, and a compensation is final (Richardson 2018, section 3.3.6).
 */
final class ExactlyOnceStepInvariant extends NamedInvariant {
  private final LatestStepStateIndex reports;
  private final UnreconciledStepIndex unmatched = new UnreconciledStepIndex();
  private final Plan plan;

  ExactlyOnceStepInvariant(String protocol, Plan plan, LatestStepStateIndex reports) {
    super(
        protocol + "/exactly-once",
        "Messages can be duplicated or late. A service that is not idempotent charges"
            + " twice, or refunds what was never paid.",
        List.of(CarriedOut.class, Declined.class, Undone.class, CannotUndo.class, Unmatched.class));
    this.plan = plan;
    this.reports = reports;
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return SagaFactSummarizer.step(fact);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof Unmatched effect) {
      unmatched.add(effect, verdicts.sighting());
    } else if (fact instanceof OfService report && reports.add(report, verdicts.sighting())) {
      Optional<Sighting> before = reports.replaced();
      violation(before.map(Sighting::fact), report)
          .ifPresent(violation ->
              verdicts.violated(
                  Stream.concat(before.stream(), Stream.of(verdicts.sighting())).toList(),
                  violation.withPrefix(node + " ")));
    }
  }

  /**
   * Returns a message, without its subject, if a report about a step contradicts the previous
   * report. Compensating a step that was never executed is allowed if nothing is given back.
   */
  private static Optional<ViolationMessage> violation(Optional<Fact> before, OfService report) {
    boolean wasDone = before.filter(LatestStepStateIndex::isDone).isPresent();
    boolean wasUndone = before.filter(Undone.class::isInstance).isPresent();
    boolean wasRefused = before.filter(Declined.class::isInstance).isPresent();
    return switch (report) {
      case CarriedOut done when wasDone ->
          message("did %s for %s again", "executed the step %s for %s a second time", report);
      case CarriedOut done when wasUndone ->
          message(
              "did %s for %s after it was undone",
              "executed the step %s for %s after its compensation", report);
      case CarriedOut done when wasRefused ->
          message(
              "did %s for %s after it was refused",
              "executed the step %s for %s after refusing it", report);
      case Declined refused when wasDone ->
          message(
              "refused to %s for %s after it was done",
              "refused the step %s for %s after executing it", report);
      case Undone undone when wasUndone ->
          message("undid %s for %s again", "compensated the step %s for %s a second time", report);
      case Undone undone when !wasDone && undone.shift().isPresent() ->
          message(
              "undid %s for %s, which it never did",
              "compensated the step %s for %s, which it never executed", report);
      default -> Optional.empty();
    };
  }

  private static Optional<ViolationMessage> message(
      String signature, String format, OfService report) {
    return Optional.of(
        ViolationMessage.withSignature(signature, format, report.step(), report.id()));
  }

  /** Reconciliation may still compensate a duplicate execution, so it is judged at quiescence. */
  @Override
  public boolean judgesRest() {
    return plan.hasUnmatchedEffects();
  }

  @Override
  public void atRest(Verdicts verdicts) {
    unmatched.requireNone(/* duplicate= */ true, verdicts);
  }
}
