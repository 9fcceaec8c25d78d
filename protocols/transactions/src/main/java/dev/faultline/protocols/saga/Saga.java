package dev.faultline.protocols.saga;

import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.saga.SagaLog.Change;
import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;

/** The state of one saga, as recorded in the orchestrator's log. */
final class Saga {
  private final Txid id;
  private final RequestId request;
  private final Order order;
  private final List<Change> history = new ArrayList<>();
  private final SequencedSet<String> done = new LinkedHashSet<>();
  private final SequencedSet<String> toCompensate = new LinkedHashSet<>();
  private final SequencedSet<String> deadLettered = new LinkedHashSet<>();
  private final SequencedSet<String> timedOut = new LinkedHashSet<>();
  private Optional<String> failedStep = Optional.empty();
  private boolean resumed;
  private Optional<OrdersResult> result = Optional.empty();

  Saga(Txid id, RequestId request, Order order) {
    this.id = id;
    this.request = request;
    this.order = order;
  }

  void apply(Change.OfSaga change) {
    history.add(change);
    switch (change) {
      case Change.Begun begun -> {} // the constructor has read it
      case Change.StepDone logged -> done.add(logged.step());
      case Change.TimedOut logged -> timedOut.add(logged.step());
      case Change.CompensationStarted logged -> {
        failedStep = Optional.of(logged.by());
        toCompensate.addAll(logged.toUndo());
      }
      case Change.StepUndone logged -> toCompensate.remove(logged.step());
      case Change.SetAside logged -> deadLettered.add(logged.step());
      case Change.Resumed logged -> {
        deadLettered.clear();
        resumed = true;
      }
      case Change.Ended logged -> result = Optional.of(logged.result());
    }
  }

  Txid id() {
    return id;
  }

  RequestId request() {
    return request;
  }

  /** Returns the log records of this saga, which a snapshot keeps. */
  List<Change> history() {
    return history;
  }

  Order order() {
    return order;
  }

  /** Returns the executed steps, including those that have been compensated since. */
  Collection<String> done() {
    return done;
  }

  Collection<String> toCompensate() {
    return toCompensate;
  }

  /** Returns the steps whose compensation fails until the order is resumed. */
  Collection<String> deadLettered() {
    return deadLettered;
  }

  /** Returns whether the order was resumed, which means that its compensations no longer fail. */
  boolean isResumed() {
    return resumed;
  }

  boolean isTimedOut(String step) {
    return timedOut.contains(step);
  }

  /** Returns the result for the client. The saga must have failed. */
  OrdersResult failure() {
    String step = failedStep.orElseThrow();
    return isTimedOut(step) ? new OrdersResult.TimedOut(step) : new OrdersResult.Refused(step);
  }

  boolean isForward() {
    return failedStep.isEmpty() && result.isEmpty();
  }

  boolean isCompensating() {
    return failedStep.isPresent() && result.isEmpty();
  }

  /** Returns the result; empty while the saga is running. */
  Optional<OrdersResult> result() {
    return result;
  }
}
