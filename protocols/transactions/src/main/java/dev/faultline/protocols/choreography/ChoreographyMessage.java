package dev.faultline.protocols.choreography;

import dev.faultline.protocols.business.OrdersRpc;
import dev.faultline.protocols.orders.OrdersOperation;
import dev.faultline.protocols.orders.OrdersResult;
import java.util.List;

/** The messages between clients, services and the broker. */
public sealed interface ChoreographyMessage {
  /**
   * A client's request. Retries carry the same number.
   *
   * @param life a random id of the client's incarnation; each incarnation numbers its requests from
   *     1
   */
  record Submit(long life, long number, OrdersOperation operation) implements ChoreographyMessage {}

  /** The response to a client's request. */
  record Answer(long life, long number, OrdersResult result)
      implements ChoreographyMessage, OrdersRpc.OrderReply {}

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
