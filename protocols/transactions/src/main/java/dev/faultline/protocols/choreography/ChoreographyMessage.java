package dev.faultline.protocols.choreography;

import dev.faultline.protocols.business.OrdersRpc;
import dev.faultline.protocols.orders.OrdersOperation;
import dev.faultline.protocols.orders.OrdersResult;
import java.util.List;

/** Everything that travels between clients, services and the broker. */
public sealed interface ChoreographyMessage {
  /**
   * A client wants something; it repeats the same number until it is answered.
   *
   * @param life a number that the client drew for this life of its: it counts from 1 in each
   */
  record Submit(long life, long number, OrdersOperation operation) implements ChoreographyMessage {}

  /** To a client: what became of it. */
  record Answer(long life, long number, OrdersResult result)
      implements ChoreographyMessage, OrdersRpc.OrderReply {}

  /** To the broker: events for everybody else. */
  record Publish(List<Event> events) implements ChoreographyMessage {
    public Publish {
      events = List.copyOf(events);
    }
  }

  /** From the broker: it will not forget these events. */
  record Published(List<Event> events) implements ChoreographyMessage {
    public Published {
      events = List.copyOf(events);
    }
  }

  /** From the broker: events, perhaps not for the first time. */
  record Deliver(List<Event> events) implements ChoreographyMessage {
    public Deliver {
      events = List.copyOf(events);
    }
  }

  /** To the broker: the service will not forget these events. */
  record Delivered(List<Event> events) implements ChoreographyMessage {
    public Delivered {
      events = List.copyOf(events);
    }
  }
}
