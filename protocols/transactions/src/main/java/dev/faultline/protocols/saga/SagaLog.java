package dev.faultline.protocols.saga;

import dev.faultline.disk.Disk;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the orchestrator must not forget: how far every order is, and what clients were told. */
final class SagaLog {
  private final WriteAheadLog<Change> wal;
  private final SortedMap<Txid, Saga> open = new TreeMap<>();

  /** What each client asked for last; looked up only. */
  private final Map<Session, Request> latest = new HashMap<>();

  private long life;
  private long count;

  /**
   * A client's wish.
   *
   * @param number as the client counts
   * @param result empty while it is seen to
   */
  record Request(long number, Optional<OrdersResult> result) {}

  /** What is written down. */
  sealed interface Change {
    record NewLife() implements Change {}

    record Begun(Txid id, Session session, long number, Order order) implements Change {}

    record StepDone(Txid id, String step) implements Change {}

    record TimedOut(Txid id, String step) implements Change {}

    record TurnedBack(Txid id, String by, List<String> toUndo) implements Change {
      public TurnedBack {
        toUndo = List.copyOf(toUndo);
      }
    }

    record StepUndone(Txid id, String step) implements Change {}

    record SetAside(Txid id, String step) implements Change {}

    record Resumed(Txid id) implements Change {}

    record Ended(Txid id, OrdersResult result) implements Change {}

    record Answered(Session session, long number, OrdersResult result) implements Change {}

    record Forgotten(Txid id) implements Change {}
  }

  SagaLog(Disk disk) {
    wal = new WriteAheadLog<>(disk);
  }

  /**
   * Reads what earlier lives left, and begins another one.
   *
   * @throws LostWriteException when the disk lost something that a sync had covered
   */
  void recover() throws LostWriteException {
    wal.recover(this::apply);
    write(new Change.NewLife());
  }

  private void apply(Change change) {
    switch (change) {
      case Change.NewLife() -> {
        life++;
        count = 0;
      }
      case Change.Begun(Txid id, Session session, long number, Order order) -> {
        count = id.number();
        open.put(id, new Saga(id, session, number, order));
        latest.put(session, new Request(number, Optional.empty()));
      }
      case Change.StepDone(Txid id, String step) -> saga(id).advance(step);
      case Change.TimedOut(Txid id, String step) -> saga(id).timeOut(step);
      case Change.TurnedBack(Txid id, String by, List<String> toUndo) ->
          saga(id).turnBack(by, toUndo);
      case Change.StepUndone(Txid id, String step) -> saga(id).undo(step);
      case Change.SetAside(Txid id, String step) -> saga(id).setAside(step);
      case Change.Resumed(Txid id) -> saga(id).resume();
      case Change.Ended(Txid id, OrdersResult result) -> saga(id).end(result);
      case Change.Answered(Session session, long number, OrdersResult result) ->
          latest.put(session, new Request(number, Optional.of(result)));
      case Change.Forgotten(Txid id) -> open.remove(id);
    }
  }

  private Saga saga(Txid id) {
    return find(id).orElseThrow();
  }

  private void write(Change change) {
    apply(change);
    wal.append(change);
  }

  WriteAheadLog<?> wal() {
    return wal;
  }

  /** Those that somebody still has to do something about, the oldest first. */
  Collection<Saga> open() {
    return open.values();
  }

  Optional<Saga> find(Txid id) {
    return Optional.ofNullable(open.get(id));
  }

  /** All orders before this one are over for everybody. */
  Txid oldest() {
    return open.isEmpty() ? new Txid(life, count + 1) : open.firstKey();
  }

  /** What a client asked for last. */
  Optional<Request> latest(Session session) {
    return Optional.ofNullable(latest.get(session));
  }

  Saga begin(Session session, long number, Order order) {
    Txid id = new Txid(life, count + 1);
    write(new Change.Begun(id, session, number, order));
    return saga(id);
  }

  void advance(Saga saga, String step) {
    write(new Change.StepDone(saga.id(), step));
  }

  void timeOut(Saga saga, String step) {
    write(new Change.TimedOut(saga.id(), step));
  }

  void turnBack(Saga saga, String by, List<String> toUndo) {
    write(new Change.TurnedBack(saga.id(), by, toUndo));
  }

  void undo(Saga saga, String step) {
    write(new Change.StepUndone(saga.id(), step));
  }

  void setAside(Saga saga, String step) {
    write(new Change.SetAside(saga.id(), step));
  }

  void resume(Saga saga) {
    write(new Change.Resumed(saga.id()));
  }

  void end(Saga saga, OrdersResult result) {
    write(new Change.Ended(saga.id(), result));
  }

  /** A client is told this, and hears it again if it asks again. */
  void answer(Session session, long number, OrdersResult result) {
    write(new Change.Answered(session, number, result));
  }

  /** Everybody knows how it ended. */
  void forget(Saga saga) {
    write(new Change.Forgotten(saga.id()));
  }
}
