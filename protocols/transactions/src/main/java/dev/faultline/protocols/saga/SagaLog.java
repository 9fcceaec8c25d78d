package dev.faultline.protocols.saga;

import dev.faultline.disk.Disk;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.kit.DurableState;
import dev.faultline.protocols.kit.ReplyCache;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The saga log: the orchestrator's durable record of open sagas, and its reply cache. */
final class SagaLog {
  private final DurableState<Change> wal;
  private final SortedMap<Txid, Saga> open = new TreeMap<>();

  /** The result of the last request of each client; empty while its order is in progress. */
  private final ReplyCache<Optional<OrdersResult>> replies = new ReplyCache<>();

  private long incarnation;
  private long count;

  sealed interface Change {
    record Started(long incarnation, long orders) implements Change {}

    /** A change to one open saga. */
    sealed interface OfSaga extends Change {
      Txid id();
    }

    record Begun(Txid id, RequestId request, Order order) implements OfSaga {}

    record StepDone(Txid id, String step) implements OfSaga {}

    record TimedOut(Txid id, String step) implements OfSaga {}

    record CompensationStarted(Txid id, String by, List<String> toUndo) implements OfSaga {
      public CompensationStarted {
        toUndo = List.copyOf(toUndo);
      }
    }

    record StepUndone(Txid id, String step) implements OfSaga {}

    record SetAside(Txid id, String step) implements OfSaga {}

    record Resumed(Txid id) implements OfSaga {}

    record Ended(Txid id, OrdersResult result) implements OfSaga {}

    record Answered(RequestId request, Optional<OrdersResult> result) implements Change {}

    record Forgotten(Txid id) implements Change {}
  }

  SagaLog(Disk disk, int compactEvery) {
    wal = new DurableState<>(disk, compactEvery, this::apply, this::snapshot);
  }

  long incarnation() {
    return incarnation;
  }

  /**
   * Recovers the state and starts a new incarnation.
   *
   * @throws LostWriteException if the disk lost a synced record
   */
  void recover() throws LostWriteException {
    wal.recover();
    wal.append(new Change.Started(incarnation + 1, 0));
  }

  private void apply(Change change) {
    switch (change) {
      case Change.Started(long started, long orders) -> {
        incarnation = started;
        count = orders;
      }
      case Change.Begun begun -> {
        Saga saga = new Saga(begun.id(), begun.request(), begun.order());
        saga.apply(begun);
        open.put(begun.id(), saga);
        count = begun.id().number();
        replies.complete(begun.request(), Optional.empty());
      }
      case Change.OfSaga update -> find(update.id()).orElseThrow().apply(update);
      case Change.Answered(RequestId request, Optional<OrdersResult> result) ->
          replies.complete(request, result);
      case Change.Forgotten(Txid id) -> open.remove(id);
    }
  }

  /**
   * Returns log records that rebuild this state. The cached replies and the id counters come last,
   * because replaying the records of a saga overwrites them.
   */
  private List<Change> snapshot() {
    List<Change> changes = new ArrayList<>();
    open.values().forEach(saga -> changes.addAll(saga.history()));
    changes.addAll(replies.snapshot(Change.Answered::new));
    changes.add(new Change.Started(incarnation, count));
    return changes;
  }

  DurableState<?> wal() {
    return wal;
  }

  Collection<Saga> open() {
    return open.values();
  }

  Optional<Saga> find(Txid id) {
    return Optional.ofNullable(open.get(id));
  }

  /** Returns the low-water mark: all earlier orders have ended at every server. */
  Txid oldest() {
    return open.isEmpty() ? new Txid(incarnation, count + 1) : open.firstKey();
  }

  ReplyCache<Optional<OrdersResult>> replies() {
    return replies;
  }

  Saga begin(RequestId request, Order order) {
    Txid id = new Txid(incarnation, count + 1);
    wal.append(new Change.Begun(id, request, order));
    return find(id).orElseThrow();
  }

  void append(Change.OfSaga change) {
    wal.append(change);
  }

  /** Records the response to a client request. Retries of the request get the same response. */
  void answer(RequestId request, OrdersResult result) {
    wal.append(new Change.Answered(request, Optional.of(result)));
  }

  /** Drops a saga whose outcome all services know. */
  void forget(Saga saga) {
    wal.append(new Change.Forgotten(saga.id()));
  }
}
