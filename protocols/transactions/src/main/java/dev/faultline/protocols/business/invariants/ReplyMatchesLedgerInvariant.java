package dev.faultline.protocols.business.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.RootCauseInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.business.BusinessFact.CannotUndo;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Declined;
import dev.faultline.protocols.business.BusinessFact.OfService;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Emitted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A service's reply about a step must match a durable entry of its ledger. Any other reply is
 * premature or wrong.
 *
 * @param <R> the replies of services
 */
public final class ReplyMatchesLedgerInvariant<R> extends RootCauseInvariant {
  private final Class<R> replies;
  private final Function<R, Optional<Line>> needed;

  /** The step states that services have reported for each order; never iterated. */
  private final Map<Txid, List<Line>> reported = new HashMap<>();

  public enum State {
    DONE("done"),
    NOT_DONE("refused or undone"),
    STUCK("stuck");

    private final String words;

    State(String words) {
      this.words = words;
    }
  }

  /** The state of one step of an order. */
  public record Line(Txid id, String step, State state) {}

  /**
   * @param needed returns the state that a reply claims; empty if it concerns no step
   */
  public ReplyMatchesLedgerInvariant(
      String protocol, Class<R> replies, Function<R, Optional<Line>> needed) {
    super(
        protocol + "/replies-from-books",
        "An order advances on the replies of services. A reply that is not durable can"
            + " leave an executed step that counts as compensated, or the reverse.",
        List.of(OfService.class, Emitted.class));
    this.replies = replies;
    this.needed = needed;
  }

  @Override
  public List<Class<?>> watches() {
    return List.of(replies);
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    Optional<Line> line =
        fact instanceof OfService report ? Optional.of(line(report)) : claimedLine(fact);
    return line.map(its -> new FactAssertion(its.step() + " for " + its.id(), its.state().words));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof OfService report) {
      Line line = line(report);
      List<Line> ofOrder = reported.computeIfAbsent(line.id(), id -> new ArrayList<>(4));
      if (!ofOrder.contains(line)) {
        ofOrder.add(line);
      }
      return;
    }
    claimedLine(fact)
        .filter(line -> !reported.getOrDefault(line.id(), List.of()).contains(line))
        .ifPresent(line ->
            verdicts.violated(
                List.of(verdicts.sighting()),
                ViolationMessage.of(
                    "%s replied that %s is %s for %s, but its durable state does not record that",
                    node, line.step(), line.state().words, line.id())));
  }

  private Optional<Line> claimedLine(Fact fact) {
    return fact instanceof Emitted<?> emitted && replies.isInstance(emitted.content())
        ? needed.apply(replies.cast(emitted.content()))
        : Optional.empty();
  }

  private static Line line(OfService report) {
    State state =
        switch (report) {
          case CarriedOut done -> State.DONE;
          case Declined refused -> State.NOT_DONE;
          case Undone undone -> State.NOT_DONE;
          case CannotUndo stuck -> State.STUCK;
        };
    return new Line(report.id(), report.step(), state);
  }
}
