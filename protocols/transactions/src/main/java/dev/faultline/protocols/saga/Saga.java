package dev.faultline.protocols.saga;

import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;

/** How far an order is, as the orchestrator's log tells. */
final class Saga {
  private final Txid id;
  private final RequestId request;
  private final Order order;
  private final List<SagaLog.Change> history = new ArrayList<>();
  private final SequencedSet<String> done = new LinkedHashSet<>();
  private final SequencedSet<String> left = new LinkedHashSet<>();
  private final SequencedSet<String> aside = new LinkedHashSet<>();
  private final SequencedSet<String> overdue = new LinkedHashSet<>();
  private Optional<String> refusedBy = Optional.empty();
  private boolean mended;
  private Optional<OrdersResult> result = Optional.empty();

  Saga(Txid id, RequestId request, Order order) {
    this.id = id;
    this.request = request;
    this.order = order;
  }

  void advance(String step) {
    done.add(step);
  }

  void timeOut(String step) {
    overdue.add(step);
  }

  void turnBack(String by, List<String> toUndo) {
    refusedBy = Optional.of(by);
    left.addAll(toUndo);
  }

  void undo(String step) {
    left.remove(step);
  }

  void setAside(String step) {
    aside.add(step);
  }

  void resume() {
    aside.clear();
    mended = true;
  }

  void end(OrdersResult how) {
    result = Optional.of(how);
  }

  Txid id() {
    return id;
  }

  RequestId request() {
    return request;
  }

  /** Returns the log records of this saga, which a snapshot keeps. */
  List<SagaLog.Change> history() {
    return history;
  }

  Order order() {
    return order;
  }

  /** The steps that are done, whether they have been undone since or not. */
  Collection<String> done() {
    return done;
  }

  /** The steps that have to be undone. */
  Collection<String> left() {
    return left;
  }

  /** The steps that nobody can undo until the order is resumed. */
  Collection<String> aside() {
    return aside;
  }

  /** Was it resumed? Then whatever was in the way of undoing is mended. */
  boolean isMended() {
    return mended;
  }

  /** Did this step exceed its time limit? */
  boolean isOverdue(String step) {
    return overdue.contains(step);
  }

  /** Why it turned back, for the client. Only for one that did. */
  OrdersResult failure() {
    String step = refusedBy.orElseThrow();
    return isOverdue(step) ? new OrdersResult.TimedOut(step) : new OrdersResult.Refused(step);
  }

  boolean isForward() {
    return refusedBy.isEmpty() && result.isEmpty();
  }

  boolean isBackward() {
    return refusedBy.isPresent() && result.isEmpty();
  }

  /** How it ended; empty while it goes on. */
  Optional<OrdersResult> result() {
    return result;
  }
}
