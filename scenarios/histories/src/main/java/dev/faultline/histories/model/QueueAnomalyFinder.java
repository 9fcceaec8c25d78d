package dev.faultline.histories.model;

import static dev.faultline.histories.model.LinearizationFrontier.NONE;

import dev.faultline.check.Finding;
import dev.faultline.check.LinearizabilityFindingBuilder;
import dev.faultline.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * Finds the four violations of a queue with unique elements: an element from nowhere, one that is
 * dequeued twice, two that leave in the wrong order, and an empty result from a queue that was
 * never empty meanwhile (Henzinger, Sezgin and Vafeiadis, "Aspect-Oriented Linearizability Proofs",
 * CONCUR 2013).
 */
final class QueueAnomalyFinder {
  private static final int MAX_ELEMENTS_SHOWN = 3;

  private final QueueModel model;
  private final QueueHistory history;
  private final LinearizabilityFindingBuilder finding;

  /** For a time, which of the enqueues that had completed by then has its element leave last. */
  private final NavigableMap<Long, Integer> lastToLeave = new TreeMap<>();

  QueueAnomalyFinder(QueueModel model, QueueHistory history) {
    this.model = model;
    this.history = history;
    finding = new LinearizabilityFindingBuilder(model);
    long latest = Long.MIN_VALUE;
    for (int enqueue : history.acknowledged().toList()) {
      if (history.earliestRemoval(enqueue) > latest) {
        latest = history.earliestRemoval(enqueue);
        lastToLeave.put(history.at(enqueue).completed(), enqueue);
      }
    }
  }

  Optional<Finding> find() {
    Optional<Finding> inAnyQueue =
        first(history::returnedElement, this::unexpected)
            .or(() -> first(history::foundEmpty, this::neverEmpty));
    return model.fifo()
        ? inAnyQueue
            .or(() -> first(history::returnedElement, this::overtaking))
            .or(this::overtakingWithinDrain)
        : inAnyQueue;
  }

  private Optional<Finding> first(IntPredicate dequeues, IntFunction<Optional<Finding>> check) {
    return history.indexes().filter(dequeues).mapToObj(check).flatMap(Optional::stream).findFirst();
  }

  private Optional<Finding> unexpected(int dequeue) {
    if (!ElementOriginChecker.explains(history.origin(dequeue), history.at(dequeue))) {
      return Optional.of(
          ElementOriginChecker.unexplained(
              finding, describe(dequeue), history.at(dequeue), history.origin(dequeue)));
    }
    int enqueue = history.partner(dequeue);
    int first = history.partner(enqueue);
    return first == dequeue
        ? Optional.empty()
        : Optional.of(
            finding.build(
                "Duplicate element",
                describe(enqueue) + " once, but " + describe(first) + " and " + describe(dequeue)));
  }

  /** Checks whether at each moment of an empty dequeue some element was certainly in the queue. */
  private Optional<Finding> neverEmpty(int dequeue) {
    List<Integer> cover = new ArrayList<>();
    long time = history.at(dequeue).invoked();
    while (time <= history.at(dequeue).completed()) {
      int enqueue = presentThroughout(time, time);
      if (enqueue == NONE) {
        return Optional.empty();
      }
      cover.add(enqueue);
      time = history.earliestRemoval(enqueue);
    }
    finding.orderInTime(history.at(cover.getFirst()), history.at(dequeue));
    String summary =
        describe(dequeue)
            + ", although it never was meanwhile: "
            + cover.stream()
                .limit(MAX_ELEMENTS_SHOWN)
                .map(enqueue -> describe(enqueue) + " and " + fate(enqueue))
                .collect(Collectors.joining("; "))
            + (cover.size() > MAX_ELEMENTS_SHOWN ? "; and so on" : "");
    return Optional.of(
        finding.build(
            history.isUnreturned(cover.getLast()) ? "Lost element" : "Stale read", summary));
  }

  private Optional<Finding> overtaking(int dequeue) {
    int older = presentThroughout(enqueueOf(dequeue).invoked(), history.at(dequeue).completed());
    return older == NONE ? Optional.empty() : Optional.of(overtaken(older, dequeue));
  }

  private Optional<Finding> overtakingWithinDrain() {
    int newest = NONE;
    for (int i = 0; i < history.size(); i++) {
      if (!history.continuesDrain(i) || enqueueOf(i).invoked() > enqueueOf(newest).invoked()) {
        newest = i;
      } else if (LinearizabilityFindingBuilder.precedes(enqueueOf(i), enqueueOf(newest))) {
        return Optional.of(overtaken(history.partner(i), newest));
      }
    }
    return Optional.empty();
  }

  private Finding overtaken(int older, int dequeue) {
    finding.orderInTime(history.at(older), enqueueOf(dequeue));
    String summary =
        describe(older)
            + ", then "
            + describe(history.partner(dequeue))
            + ", but "
            + describe(dequeue)
            + " and "
            + fate(older);
    if (history.isUnreturned(older)) {
      return finding.build("Lost element", summary);
    }
    finding.orderInTime(history.at(dequeue), history.at(history.partner(older)));
    return finding.build("Reordered elements", summary);
  }

  /** Returns an enqueue whose element was certainly in the queue all this time, or none. */
  private int presentThroughout(long from, long to) {
    Map.Entry<Long, Integer> last = lastToLeave.lowerEntry(from);
    return last != null && history.earliestRemoval(last.getValue()) > to ? last.getValue() : NONE;
  }

  private String fate(int enqueue) {
    if (!history.isUnreturned(enqueue)) {
      return "only later " + describe(history.partner(enqueue));
    }
    return "no dequeue returned the element of "
        + finding.label(history.at(enqueue))
        + (history.indexes().anyMatch(history::isUnknownDequeue)
            ? " (more elements were missing than dequeues of unknown outcome could have removed)"
            : "");
  }

  private Operation enqueueOf(int dequeue) {
    return history.at(history.partner(dequeue));
  }

  private String describe(int i) {
    return finding.describe(history.at(i));
  }
}
