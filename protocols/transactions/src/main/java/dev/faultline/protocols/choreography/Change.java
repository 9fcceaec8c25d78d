package dev.faultline.protocols.choreography;

import dev.faultline.protocols.business.Books;
import dev.faultline.protocols.business.Books.Entry;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.List;
import java.util.Optional;

/** What the server of a service writes down. */
sealed interface Change {
  /** It heard of an event. */
  record Heard(Event event) implements Change {}

  /** A service did something. */
  record Entered(Entry line) implements Change {}

  /** A client's wish is an order now. */
  record Accepted(Txid id, Wish wish) implements Change {}

  /** A client is told this, and hears it again if it asks again. */
  record Answered(Wish wish) implements Change {}

  /** The others have to hear of an event. */
  record Told(Event event) implements Change {}

  /** The broker has events, and sees to it that the others hear of them. */
  record Published(List<Event> events) implements Change {
    public Published {
      events = List.copyOf(events);
    }
  }

  /** The end of a snapshot: the state that the other records do not rebuild. */
  record Totals(List<Books.Change> books, Txid oldest, long count) implements Change {}

  /**
   * What a client asked for.
   *
   * @param number as the client counts
   * @param result empty while it is seen to
   */
  record Wish(Session session, long number, Optional<OrdersResult> result) {
    RequestId id() {
      return new RequestId(session, number);
    }
  }
}
