package dev.faultline.protocols.choreography.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Invariant;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.business.BusinessFact.CannotUndo;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Declined;
import dev.faultline.protocols.business.BusinessFact.OfService;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.choreography.ChoreographyFact.Heard;
import dev.faultline.protocols.choreography.Event;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An event is published only after the update that it describes is durable at its service
 * (Richardson 2018, section 3.3.7).
 */
public final class DurableBeforePublishInvariant extends NamedInvariant implements Invariant {

  /** The events whose updates are durable; never iterated. */
  private final Set<Event> durable = new HashSet<>();

  public DurableBeforePublishInvariant(String protocol) {
    super(
        protocol + "/safe-before-told",
        "If a crash loses an update whose event was published, the other services continue"
            + " an order that nobody paid for.",
        List.of(CarriedOut.class, Declined.class, Undone.class, CannotUndo.class, Heard.class));
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case OfService report -> claim(report.id(), report.step(), "safe");
      case Heard(Event.OfService event) -> claim(event.id(), event.step(), "told");
      default -> Optional.empty();
    };
  }

  private static Optional<FactAssertion> claim(Txid id, String step, String value) {
    return Optional.of(new FactAssertion(step + " for " + id, value));
  }

  @Override
  public boolean seesCause() {
    return true;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case OfService report -> durable.add(event(report));
      case Heard(Event.OfService event) when !durable.contains(event) ->
          verdicts.violated(
              List.of(verdicts.sighting()),
              ViolationMessage.of(
                  "%s %s before the publishing service had made that event durable",
                  node, fact.describe()));
      default -> {}
    }
  }

  private static Event event(OfService report) {
    return switch (report) {
      case CarriedOut done -> new Event.Done(done.id(), done.step());
      case Declined refused -> new Event.Refused(refused.id(), refused.step());
      case Undone undone -> new Event.Undone(undone.id(), undone.step());
      case CannotUndo stuck -> new Event.Stuck(stuck.id(), stuck.step());
    };
  }
}
