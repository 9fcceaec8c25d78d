package dev.faultline.protocols.business.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.transactions.invariants.OncePerRequest;
import dev.faultline.protocols.transactions.invariants.OncePerRequest.Progress;
import dev.faultline.protocols.transactions.invariants.OncePerRequest.Stage;
import dev.faultline.protocols.transactions.invariants.RecordedFirst;
import dev.faultline.trace.Fact;
import java.util.List;
import java.util.Optional;

/** The invariants that sagas and try-confirm-cancel share. */
public final class BusinessInvariants {
  private BusinessInvariants() {}

  /**
   * Returns new invariants for one run.
   *
   * @param protocol the prefix of their names
   * @param opening the initial balance of every resource
   */
  public static List<Invariant> of(String protocol, Plan plan, long opening) {
    return List.of(
        new ExactlyOnce(protocol),
        new ReverseOrder(protocol, plan),
        new UndoesWhatWasAsked(protocol),
        recordedFirst(protocol),
        new AllOrNothing(protocol, plan),
        new RefusedInVain(protocol, plan),
        new AllEnd(protocol),
        new Conserved(protocol, opening),
        new NothingHeld(protocol),
        new OncePerRequest(
            protocol, List.of(Recorded.class, Ended.class), BusinessInvariants::progress));
  }

  /** An order is durable before any step runs (Garcia-Molina and Salem 1987, section 4). */
  static Invariant recordedFirst(String protocol) {
    return new RecordedFirst<>(
        protocol + "/recorded-first",
        "If the only server that knows an order loses it in a crash, its steps are neither completed nor compensated.",
        BusinessClaims::order,
        Recorded.class,
        Recorded::id,
        CarriedOut.class,
        (done, node, recorded, verdicts) -> {
          if (!recorded.contains(done.id())) {
            verdicts.violated(
                List.of(verdicts.sighting()),
                "%s did %s for %s, of which nobody had a record yet",
                node,
                done.step(),
                done.id());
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
