package dev.faultline.histories.model;

import static dev.faultline.histories.model.LinearizationFrontier.NONE;

import dev.faultline.check.InvalidHistoryException;
import dev.faultline.histories.model.QueueOperation.Dequeue;
import dev.faultline.histories.model.QueueOperation.Drain;
import dev.faultline.histories.model.QueueOperation.Enqueue;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A queue's history in which drains are split into dequeues, and each enqueue is paired with the
 * dequeue of its element. Operations are list indexes.
 *
 * <p>Acknowledged elements that no dequeue returned are paired with the dequeues of unknown
 * outcome, the first to be acknowledged with the first to be invoked. No other pairing lets them
 * leave sooner.
 */
final class QueueHistory {
  private final List<Operation> operations = new ArrayList<>();

  /** The enqueue of each element; one that failed only if there is no other. */
  private final Map<Object, Operation> enqueues = new HashMap<>();

  private final int[] partner;
  private boolean unique = true;

  QueueHistory(List<Operation> history, int initialSize) {
    int unreturned = initialSize;
    for (Operation operation : history) {
      unreturned -= HistoryOperationHelpers.elements(operation).size();
      if (operation.operation() instanceof Enqueue(Object element)) {
        unreturned++;
        enqueues.merge(
            element, operation, (old, next) -> HistoryOperationHelpers.isFailed(old) ? next : old);
      }
    }
    splitDrains(history, unreturned);
    partner = new int[operations.size()];
    Arrays.fill(partner, NONE);
    pairReturned();
    pairUnreturned();
  }

  private void splitDrains(List<Operation> history, int unreturned) {
    long firstUnknownDrain = Long.MAX_VALUE;
    for (Operation operation : history) {
      if (HistoryOperationHelpers.isFailed(operation)) {
        continue;
      }
      if (!(operation.operation() instanceof Drain)) {
        if (HistoryOperationHelpers.elements(operation).size() > 1) {
          throw new InvalidHistoryException(operation, "expected at most one dequeued element");
        }
        operations.add(operation);
      } else if (HistoryOperationHelpers.isOk(operation)) {
        HistoryOperationHelpers.elements(operation)
            .forEach(element -> addPart(operation, List.of(element)));
        addPart(operation, List.of());
      } else if (operation.invoked() <= firstUnknownDrain) {
        // It may remove every element, so later drains of unknown outcome explain nothing more.
        firstUnknownDrain = operation.invoked();
        operations.addAll(
            Collections.nCopies(
                Math.max(0, unreturned),
                HistoryOperationHelpers.derive(operation, new Dequeue(), operation.outcome())));
      }
    }
  }

  private void addPart(Operation drain, List<?> returned) {
    operations.add(
        HistoryOperationHelpers.derive(
            drain, new Dequeue(), new Outcome.Ok<>(new Elements(returned))));
  }

  private void pairReturned() {
    Map<Object, Integer> indexes = new HashMap<>();
    for (int i = 0; i < size(); i++) {
      if (at(i).operation() instanceof Enqueue(Object element)) {
        unique &= indexes.put(element, i) == null;
      }
    }
    for (int i = 0; i < size(); i++) {
      Integer enqueue = returnedElement(i) ? indexes.get(element(i)) : null;
      if (enqueue != null) {
        pair(enqueue, i);
      }
    }
  }

  private void pairUnreturned() {
    List<Integer> unreturned = acknowledged().filter(i -> partner[i] == NONE).toList();
    int[] unknown = indexes().filter(this::isUnknownDequeue).toArray();
    for (int k = 0; k < Math.min(unreturned.size(), unknown.length); k++) {
      pair(unreturned.get(k), unknown[k]);
    }
  }

  private void pair(int enqueue, int dequeue) {
    partner[dequeue] = enqueue;
    if (partner[enqueue] == NONE) {
      partner[enqueue] = dequeue;
    }
  }

  /** Returns the operations that did not fail, by invocation. */
  List<Operation> operations() {
    return operations;
  }

  int size() {
    return operations.size();
  }

  IntStream indexes() {
    return IntStream.range(0, size());
  }

  Operation at(int i) {
    return operations.get(i);
  }

  /** Returns whether no element was enqueued twice; only then are the pairs meaningful. */
  boolean hasUniqueElements() {
    return unique;
  }

  /** Returns the enqueues that returned, by completion. */
  Stream<Integer> acknowledged() {
    return indexes()
        .filter(i -> isEnqueue(i) && HistoryOperationHelpers.isOk(at(i)))
        .boxed()
        .sorted(Comparator.comparingLong(i -> at(i).completed()));
  }

  /**
   * Returns a dequeue's enqueue, an enqueue's first dequeue, or {@link LinearizationFrontier#NONE}.
   */
  int partner(int i) {
    return partner[i];
  }

  /** Returns the enqueue, perhaps a failed one, of the element that a dequeue returned. */
  @Nullable Operation origin(int dequeue) {
    return enqueues.get(element(dequeue));
  }

  /** Returns the earliest time at which an enqueue's element can leave the queue. */
  long earliestRemoval(int enqueue) {
    return partner[enqueue] == NONE ? Long.MAX_VALUE : at(partner[enqueue]).invoked();
  }

  /** Returns whether no dequeue returned an enqueue's element. */
  boolean isUnreturned(int enqueue) {
    return partner[enqueue] == NONE || isUnknownDequeue(partner[enqueue]);
  }

  boolean isEnqueue(int i) {
    return at(i).operation() instanceof Enqueue;
  }

  boolean isUnknownDequeue(int i) {
    return !isEnqueue(i) && !HistoryOperationHelpers.isOk(at(i));
  }

  boolean returnedElement(int i) {
    return !HistoryOperationHelpers.elements(at(i)).isEmpty();
  }

  boolean foundEmpty(int i) {
    return !isEnqueue(i) && HistoryOperationHelpers.isOk(at(i)) && !returnedElement(i);
  }

  /** Returns whether this dequeue and the one before it returned elements of the same drain. */
  boolean continuesDrain(int i) {
    return i > 0 && i < size() && returnedElement(i) && at(i - 1).id() == at(i).id();
  }

  private Object element(int dequeue) {
    return HistoryOperationHelpers.elements(at(dequeue)).getFirst();
  }
}
