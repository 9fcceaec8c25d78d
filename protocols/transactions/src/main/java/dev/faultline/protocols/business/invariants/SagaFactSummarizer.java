package dev.faultline.protocols.business.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.protocols.business.BusinessFact.Asked;
import dev.faultline.protocols.business.BusinessFact.AskedToUndo;
import dev.faultline.protocols.business.BusinessFact.CannotUndo;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Count;
import dev.faultline.protocols.business.BusinessFact.Declined;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.Gauge;
import dev.faultline.protocols.business.BusinessFact.OfService;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.BusinessFact.Resumed;
import dev.faultline.protocols.business.BusinessFact.SetAside;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.business.BusinessFact.Unmatched;
import dev.faultline.protocols.business.BusinessFact.UnmatchedEffect;
import dev.faultline.protocols.business.StepLedger.Shift;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Optional;

/**
 * Converts saga facts to {@link FactAssertion}s, the subject-value pairs with which reports show a
 * contradiction.
 */
final class SagaFactSummarizer {
  private SagaFactSummarizer() {}

  static Optional<FactAssertion> order(Fact fact) {
    return switch (fact) {
      case Recorded(Txid id) -> order(id, "recorded");
      case OfService report -> order(report.id(), report.step() + " " + state(report));
      case UnmatchedEffect effect -> order(effect.id(), effect.step() + " done");
      case SetAside(Txid id, String step) -> order(id, "set aside");
      case Resumed(Txid id) -> order(id, "resumed");
      case Ended(Txid id, boolean completed) -> order(id, completed ? "completed" : "undone");
      default -> Optional.empty();
    };
  }

  private static Optional<FactAssertion> order(Txid id, String value) {
    return Optional.of(new FactAssertion("order " + id, value));
  }

  /** Returns the claim about the state of a step; a request implies that it is not done. */
  static Optional<FactAssertion> step(Fact fact) {
    return switch (fact) {
      case Asked(Txid id, String step) -> step(id, step, "not done");
      case OfService report -> step(report.id(), report.step(), state(report));
      case UnmatchedEffect effect -> step(effect.id(), effect.step(), "done again");
      default -> Optional.empty();
    };
  }

  private static Optional<FactAssertion> step(Txid id, String step, String value) {
    return Optional.of(new FactAssertion(step + " for " + id, value));
  }

  private static String state(OfService report) {
    return switch (report) {
      case CarriedOut done -> "done";
      case Declined refused -> "refused";
      case Undone undone -> "undone";
      case CannotUndo stuck -> "stuck";
    };
  }

  /** Returns the claim about which steps or compensations were requested. */
  static Optional<FactAssertion> request(Fact fact) {
    return switch (fact) {
      case Asked(Txid id, String step) -> request(id, step);
      case AskedToUndo(Txid id, String step) -> request(id, step);
      default -> Optional.empty();
    };
  }

  private static Optional<FactAssertion> request(Txid id, String step) {
    return Optional.of(new FactAssertion("the steps of " + id, step));
  }

  static Optional<FactAssertion> left(Fact fact) {
    return shift(fact).map(shift -> new FactAssertion(shift.shelf(), shift.left() + " left"));
  }

  /** Returns the change of a balance that a fact reports. */
  static Optional<Shift> shift(Fact fact) {
    return switch (fact) {
      case OfService report -> report.shift();
      case Unmatched effect -> effect.shift();
      default -> Optional.empty();
    };
  }

  /** Returns the claim about the amount that a server holds for compensations. */
  static Optional<FactAssertion> held(Fact fact, NodeId node) {
    return fact instanceof Count(Gauge gauge, long value) && gauge == Gauge.HELD
        ? Optional.of(new FactAssertion("what " + node + " holds", value + " held"))
        : Optional.empty();
  }
}
