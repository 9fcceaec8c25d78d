package dev.faultline.histories.model;

import static dev.faultline.histories.model.LinearizationFrontier.NONE;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.NavigableSet;
import java.util.SequencedSet;
import java.util.TreeSet;

/**
 * Linearizes a queue's history that has none of the {@link QueueAnomalyFinder}. It dequeues as
 * early as possible and enqueues as late as possible, first the elements that can leave first. Only
 * success is conclusive: drains and equal times impose orders that the choice does not consider.
 */
final class QueueLinearizer {
  private final boolean fifo;
  private final QueueHistory history;
  private final LinearizationFrontier frontier;

  /** The enqueues of the elements that are in the queue, the oldest first. */
  private final SequencedSet<Integer> contents = new LinkedHashSet<>();

  private final BitSet enqueued = new BitSet();

  /** The enqueues that may be placed next, by the earliest removal of their elements. */
  private final NavigableSet<Integer> candidates;

  private final Deque<Integer> emptyDequeues = new ArrayDeque<>();

  QueueLinearizer(boolean fifo, QueueHistory history) {
    this.fifo = fifo;
    this.history = history;
    frontier = new LinearizationFrontier(history.operations());
    candidates =
        new TreeSet<>(Comparator.comparingLong(history::earliestRemoval).thenComparingInt(i -> i));
  }

  boolean succeeds() {
    frontier.forEachNewlyEnabled(this::admit);
    while (!frontier.isComplete()) {
      if (contents.isEmpty() && !emptyDequeues.isEmpty()) {
        frontier.place(emptyDequeues.remove());
      } else if (contents.isEmpty() || !tryDequeue(contents.getFirst())) {
        int next = nextEnqueue();
        if (next == NONE) {
          return false;
        }
        enqueue(next);
      }
      frontier.forEachNewlyEnabled(this::admit);
    }
    return true;
  }

  private void admit(int i) {
    if (history.isEnqueue(i)) {
      offer(i);
    } else if (history.foundEmpty(i)) {
      emptyDequeues.add(i);
    } else if (contents.contains(history.partner(i))) {
      tryDequeue(history.partner(i));
    }
  }

  /** Makes an enqueue a candidate, unless its element follows one that is not enqueued yet. */
  private void offer(int enqueue) {
    int dequeue = history.partner(enqueue);
    if (dequeue != NONE
        && frontier.isEnabled(enqueue)
        && !enqueued.get(enqueue)
        && (!history.continuesDrain(dequeue) || enqueued.get(history.partner(dequeue - 1)))) {
      candidates.add(enqueue);
    }
  }

  /** Returns an enqueue that the most urgent operation may need, or none. */
  private int nextEnqueue() {
    int urgent = frontier.mostUrgent();
    if (!history.isEnqueue(urgent)) {
      return candidates.isEmpty() ? NONE : candidates.first();
    }
    return !candidates.isEmpty()
            && history.earliestRemoval(candidates.first()) <= history.earliestRemoval(urgent)
        ? candidates.first()
        : urgent;
  }

  private void enqueue(int enqueue) {
    frontier.place(enqueue);
    candidates.remove(enqueue);
    enqueued.set(enqueue);
    contents.add(enqueue);
    int following = history.partner(enqueue) + 1;
    if (history.continuesDrain(following)) {
      offer(history.partner(following));
    }
    tryDequeue(enqueue);
  }

  /** Removes an enqueue's element from the queue if its dequeue can be placed now. */
  private boolean tryDequeue(int enqueue) {
    int dequeue = history.partner(enqueue);
    if (dequeue == NONE
        || !frontier.isEnabled(dequeue)
        || (fifo && contents.getFirst() != enqueue)) {
      return false;
    }
    contents.remove(enqueue);
    frontier.place(dequeue);
    return true;
  }
}
