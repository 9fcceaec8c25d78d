package dev.faultline.protocols.choreography;

import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.StepLedger;
import dev.faultline.protocols.business.StepLedger.Entry;
import dev.faultline.protocols.choreography.ParticipantLogRecord.ClientRequest;
import dev.faultline.protocols.kit.ReplyCache;
import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;

/** The state of a participant, which its log records rebuild. */
final class SagaParticipantState {
  private final Plan plan;
  private final StepLedger books;
  private final boolean keepsEnded;
  private final SortedMap<Txid, OrderState> orderStates = new TreeMap<>();

  /** The low-water mark: all earlier orders have ended and were dropped. */
  private Txid oldest = new Txid(1, 1);

  /** The events that the broker has not acknowledged. */
  private final SequencedSet<Event> outbox = new LinkedHashSet<>();

  /** The client request of each order. */
  private final SortedMap<Txid, ClientRequest> requests = new TreeMap<>();

  private final ReplyCache<ClientRequest> replies = new ReplyCache<>();
  private long count;

  /**
   * @param keepsEnded whether ended orders are never dropped. A step that is not idempotent needs
   *     its order whenever an event is redelivered, and only {@link Event.Placed} carries it.
   */
  SagaParticipantState(Plan plan, long initialBalance, boolean keepsEnded) {
    this.plan = plan;
    this.keepsEnded = keepsEnded;
    this.books = new StepLedger(initialBalance);
  }

  void apply(ParticipantLogRecord change) {
    switch (change) {
      case ParticipantLogRecord.Heard(Event event) -> state(event.id()).add(event);
      case ParticipantLogRecord.LedgerUpdated(Entry line) -> books.enter(line);
      case ParticipantLogRecord.Accepted(Txid id, ClientRequest clientRequest) -> {
        count = id.number();
        requests.put(id, clientRequest);
        replies.complete(clientRequest.id(), clientRequest);
      }
      case ParticipantLogRecord.Answered(ClientRequest clientRequest) ->
          replies.complete(clientRequest.id(), clientRequest);
      case ParticipantLogRecord.Enqueued(Event event) -> {
        state(event.id()).add(event);
        outbox.add(event);
      }
      case ParticipantLogRecord.Published(List<Event> events) -> events.forEach(outbox::remove);
      case ParticipantLogRecord.Totals totals -> {
        totals.books().forEach(books::apply);
        oldest = totals.oldest();
        count = totals.count();
      }
    }
  }

  /** Returns changes that rebuild this state, including the outbox. */
  List<ParticipantLogRecord> snapshot() {
    List<ParticipantLogRecord> changes = new ArrayList<>();
    orderStates
        .values()
        .forEach(state ->
            state.events().forEach(event -> changes.add(new ParticipantLogRecord.Heard(event))));
    outbox.forEach(event -> changes.add(new ParticipantLogRecord.Enqueued(event)));
    requests.forEach(
        (id, clientRequest) -> changes.add(new ParticipantLogRecord.Accepted(id, clientRequest)));
    changes.addAll(
        replies.snapshot((id, clientRequest) -> new ParticipantLogRecord.Answered(clientRequest)));
    changes.add(new ParticipantLogRecord.Totals(books.snapshot(), oldest, count));
    return changes;
  }

  /** Drops ended orders in id order, up to the first that is open or has an event in the outbox. */
  void dropEnded() {
    if (keepsEnded) {
      return;
    }
    OrderState first = orderStates.get(oldest);
    while (first != null && first.isOver() && outbox.stream().noneMatch(first::knows)) {
      orderStates.remove(oldest);
      requests.remove(oldest);
      oldest = new Txid(oldest.life(), oldest.number() + 1);
      books.allOverBefore(oldest);
      first = orderStates.get(oldest);
    }
  }

  StepLedger books() {
    return books;
  }

  OrderState state(Txid id) {
    return orderStates.computeIfAbsent(id, each -> new OrderState(each, plan));
  }

  Collection<OrderState> orderStates() {
    return orderStates.values();
  }

  /** Returns whether an event is a duplicate, or belongs to a dropped order. */
  boolean knows(Event event) {
    return event.id().compareTo(oldest) < 0 || state(event.id()).knows(event);
  }

  Collection<Event> outbox() {
    return outbox;
  }

  /**
   * Returns the next order id. If a crash loses the order, its id is reused; that is safe because
   * no other node knows of the order yet.
   */
  Txid next() {
    return new Txid(oldest.life(), count + 1);
  }

  /** Returns the orders that this server accepted and has not dropped. */
  Collection<Txid> acceptedOrders() {
    return requests.keySet();
  }

  /** Returns the request of an order, if its client still waits for a response. */
  Optional<ClientRequest> clientRequest(Txid id) {
    return Optional.ofNullable(requests.get(id))
        .filter(
            clientRequest -> replies.reply(clientRequest.id()).equals(Optional.of(clientRequest)));
  }

  ReplyCache<ClientRequest> replies() {
    return replies;
  }
}
