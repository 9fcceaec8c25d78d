package dev.faultline.protocols.business.invariants;

import dev.faultline.check.Claim;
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
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Optional;

/** What the facts of long transactions say about the things that their rules compare. */
final class BusinessClaims {
  private BusinessClaims() {}

  /** What became of an order so far. */
  static Optional<Claim> order(Fact fact) {
    return switch (fact) {
      case Recorded(Txid id) -> order(id, "recorded");
      case OfService report -> order(report.id(), report.step() + " " + state(report));
      case SetAside(Txid id, String step) -> order(id, "set aside");
      case Resumed(Txid id) -> order(id, "resumed");
      case Ended(Txid id, boolean completed) -> order(id, completed ? "completed" : "undone");
      default -> Optional.empty();
    };
  }

  private static Optional<Claim> order(Txid id, String value) {
    return Optional.of(new Claim("order " + id, value));
  }

  /** What became of a step; whoever asks for it takes it for not done. */
  static Optional<Claim> step(Fact fact) {
    return switch (fact) {
      case Asked(Txid id, String step) -> step(id, step, "not done");
      case OfService report -> step(report.id(), report.step(), state(report));
      default -> Optional.empty();
    };
  }

  private static Optional<Claim> step(Txid id, String step, String value) {
    return Optional.of(new Claim(step + " for " + id, value));
  }

  private static String state(OfService report) {
    return switch (report) {
      case CarriedOut done -> "done";
      case Declined refused -> "refused";
      case Undone undone -> "undone";
      case CannotUndo stuck -> "stuck";
    };
  }

  /** Which steps somebody asks for or wants undone. */
  static Optional<Claim> wish(Fact fact) {
    return switch (fact) {
      case Asked(Txid id, String step) -> wish(id, step);
      case AskedToUndo(Txid id, String step) -> wish(id, step);
      default -> Optional.empty();
    };
  }

  private static Optional<Claim> wish(Txid id, String step) {
    return Optional.of(new Claim("the steps of " + id, step));
  }

  /** How much there is of something. */
  static Optional<Claim> left(Fact fact) {
    return fact instanceof OfService report
        ? report.shift().map(shift -> new Claim(shift.shelf(), shift.left() + " left"))
        : Optional.empty();
  }

  /** How much a server keeps ready to be given back. */
  static Optional<Claim> held(Fact fact, NodeId node) {
    return fact instanceof Count(Gauge gauge, long value) && gauge == Gauge.HELD
        ? Optional.of(new Claim("what " + node + " holds", value + " held"))
        : Optional.empty();
  }
}
