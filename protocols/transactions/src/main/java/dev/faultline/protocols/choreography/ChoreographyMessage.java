package dev.faultline.protocols.choreography;

import dev.faultline.protocols.business.OrderClientFactory;
import dev.faultline.protocols.orders.OrdersOperation;
import dev.faultline.protocols.orders.OrdersResult;
import java.util.List;

public sealed interface ChoreographyMessage {
  /**
   * A client's request; {@code life} is a random id of the client's incarnation, and retries reuse
   * {@code number}.
   */
  record Submit(long life, long number, OrdersOperation operation) implements ChoreographyMessage {}

  record Answer(long life, long number, OrdersResult result)
      implements ChoreographyMessage, OrderClientFactory.OrderReply {}

  /** To the broker: events for all other subscribers. */
  record Publish(List<Event> events) implements ChoreographyMessage {
    public Publish {
      events = List.copyOf(events);
    }
  }

  /** From the broker: these events are durable. */
  record Published(List<Event> events) implements ChoreographyMessage {
    public Published {
      events = List.copyOf(events);
    }
  }

  /** From the broker: events, which may be duplicates. */
  record Deliver(List<Event> events) implements ChoreographyMessage {
    public Deliver {
      events = List.copyOf(events);
    }
  }

  /** To the broker: the service has durably consumed these events. */
  record Delivered(List<Event> events) implements ChoreographyMessage {
    public Delivered {
      events = List.copyOf(events);
    }
  }
}
