package dev.faultline.protocols.business.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.transactions.invariants.RequestIdempotencyInvariant;
import dev.faultline.protocols.transactions.invariants.RequestIdempotencyInvariant.Progress;
import dev.faultline.protocols.transactions.invariants.RequestIdempotencyInvariant.Stage;
import dev.faultline.protocols.transactions.invariants.UniqueIdsInvariant;
import dev.faultline.protocols.transactions.invariants.WriteAheadInvariant;
import dev.faultline.trace.Fact;
import java.util.List;
import java.util.Optional;

/** The invariants that sagas and try-confirm-cancel share. */
public final class WorkflowInvariants {
  WorkflowInvariants() {}

  public static List<Invariant> of(String protocol, Plan plan, long initialBalance) {
    LatestStepStateIndex reports = new LatestStepStateIndex();
    return List.of(
        new ExactlyOnceStepInvariant(protocol, plan, reports),
        new CompensationOrderInvariant(protocol, plan, reports),
        new NoSpuriousCompensationInvariant(protocol),
        recordedFirst(protocol),
        new OrderAtomicityInvariant(protocol, plan, reports),
        new NoDirtyReadRefusalInvariant(protocol, plan, reports),
        new OrderTerminationInvariant(protocol),
        new BalanceConservationInvariant(protocol, initialBalance, reports),
        new NoLeakedResourcesInvariant(protocol, reports),
        new RequestIdempotencyInvariant(
            protocol, List.of(Recorded.class, Ended.class), WorkflowInvariants::progress),
        new UniqueIdsInvariant(protocol));
  }

  /** An order is durable before any step runs (Garcia-Molina and Salem 1987, section 4). */
  static Invariant recordedFirst(String protocol) {
    return new WriteAheadInvariant<>(
        protocol + "/recorded-first",
        "If the only server that knows an order loses it in a crash, its steps are neither completed nor compensated.",
        SagaFactSummarizer::order,
        Recorded.class,
        Recorded::id,
        CarriedOut.class,
        (done, node, recorded, verdicts) -> {
          if (!recorded.contains(done.id())) {
            verdicts.violated(
                List.of(verdicts.sighting()),
                ViolationMessage.of(
                    "%s executed the step %s for %s before that order was durably recorded",
                    node, done.step(), done.id()));
          }
        });
  }

  private static Optional<Progress> progress(Fact fact) {
    return switch (fact) {
      case Recorded recorded -> Optional.of(new Progress(recorded.id(), Stage.BEGUN));
      case Ended ended ->
          Optional.of(new Progress(ended.id(), ended.completed() ? Stage.DONE : Stage.UNDONE));
      default -> Optional.empty();
    };
  }
}
