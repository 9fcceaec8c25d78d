package com.example.outbox;

import com.example.outbox.OutboxMessage.Event;
import dev.faultline.protocols.kit.CheckedProperty;
import dev.faultline.protocols.kit.PropertyChecker;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/** Checks that each accepted write is applied downstream, once and in order. */
final class DeliveryChecker extends PropertyChecker {
  /** The database has committed a write. */
  record Accepted(Event event) implements Fact {}

  /** The consumer writes an event at this position of its ledger, which starts at 1. */
  record Applied(int position, Event event) implements Fact {}

  private final CheckedProperty inOrder =
      property("outbox/once-in-order", "The ledger must repeat the database's history.");
  private final CheckedProperty delivered =
      property("outbox/all-delivered", "Downstream must learn of every write.").checkedAtRest();
  private final SequencedSet<Event> undelivered = new LinkedHashSet<>();

  DeliveryChecker() {
    super(List.of(Accepted.class, Applied.class));
  }

  @Override
  protected void check(Fact fact, NodeId node) {
    if (fact instanceof Accepted(Event event)) {
      undelivered.add(event);
    } else if (fact instanceof Applied(int position, Event event)) {
      undelivered.remove(event);
      inOrder.require(
          position == event.sequence(),
          () -> "event " + event.sequence() + " is applied at position " + position);
    }
  }

  @Override
  protected void checkAtRest() {
    delivered.require(
        undelivered.isEmpty(), () -> undelivered.size() + " accepted writes were never applied");
  }
}
