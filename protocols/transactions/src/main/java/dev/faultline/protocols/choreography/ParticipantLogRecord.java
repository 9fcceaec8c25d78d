package dev.faultline.protocols.choreography;

import dev.faultline.protocols.business.StepLedger;
import dev.faultline.protocols.business.StepLedger.Entry;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.List;
import java.util.Optional;

/** A record of a participant's write-ahead log. */
sealed interface ParticipantLogRecord {
  /** An event was consumed. */
  record Heard(Event event) implements ParticipantLogRecord {}

  record LedgerUpdated(Entry line) implements ParticipantLogRecord {}

  /** A client request was accepted as an order. */
  record Accepted(Txid id, ClientRequest clientRequest) implements ParticipantLogRecord {}

  /**
   * The response to a client request was recorded. Retries of the request get the same response.
   */
  record Answered(ClientRequest clientRequest) implements ParticipantLogRecord {}

  /** An event was added to the outbox. */
  record Enqueued(Event event) implements ParticipantLogRecord {}

  /** The broker acknowledged these events. */
  record Published(List<Event> events) implements ParticipantLogRecord {
    public Published {
      events = List.copyOf(events);
    }
  }

  /** The last record of a snapshot: the ledger, the low-water mark and the order counter. */
  record Totals(List<StepLedger.Change> books, Txid oldest, long count)
      implements ParticipantLogRecord {}

  /** A client's request, with its result; the result is empty while the order is in progress. */
  record ClientRequest(RequestId id, Optional<OrdersResult> result) {}
}
