package dev.faultline.check;

import static dev.faultline.check.HistoryPartition.NONE;

import dev.faultline.values.BinarySearch;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/**
 * Groups operations into clusters that must take effect while one state holds.
 *
 * <p>A state that at most one operation can produce holds during a single interval, in which its
 * producer and all operations that need it take effect. If the producer needs another such state,
 * as an observed append does, the two intervals merge. The operations of an interval form a
 * <em>cluster</em>, identified by its first state. Clusters do not overlap in a linearization. A
 * cluster's <em>span</em> (forward zone) runs from its earliest completion to its latest
 * invocation, if that is later. Source: Gibbons and Korach, "Testing Shared Memories" (SIAM J.
 * Comput. 1997).
 */
final class OperationsByModelState {
  /** A time before every operation. */
  static final long BEFORE_ALL = Long.MIN_VALUE;

  private static final int UNKNOWN = NONE - 1;

  private final HistoryPartition<?, ?, ?> partition;
  private final int[] producer;
  private final boolean[] once;
  private final int[] root;
  private final int[] cluster;
  private final long[] firstEnd;
  private final long[] lastBegin;
  private final int[] spans;
  private final int[] furthest;

  OperationsByModelState(HistoryPartition<?, ?, ?> partition) {
    this.partition = partition;
    int knownStates = partition.knownStates();
    producer = new int[knownStates];
    once = new boolean[knownStates];
    root = new int[knownStates];
    firstEnd = new long[knownStates];
    lastBegin = new long[knownStates];
    Arrays.fill(root, UNKNOWN);
    Arrays.fill(firstEnd, HistoryPartition.NEVER);
    Arrays.fill(lastBegin, BEFORE_ALL);
    for (int state = 0; state < knownStates; state++) {
      findProducer(state);
    }
    for (int state = 0; state < knownStates; state++) {
      findRoot(state);
    }
    cluster = clusters();
    measure();
    spans =
        IntStream.range(0, knownStates)
            .filter(state -> root[state] == state && isSpan(state))
            .boxed()
            .sorted(Comparator.comparingLong(state -> firstEnd[state]))
            .mapToInt(state -> state)
            .toArray();
    furthest = furthestSoFar();
  }

  private void findProducer(int state) {
    producer[state] = partition.producers().some(state);
    once[state] =
        !partition.isIndistinct(state)
            && (producer[state] == NONE
                || (state != partition.initial()
                    && partition.producers().only(state) == producer[state]));
  }

  /** Finds the first state of this state's cluster, and records it for every state on the way. */
  private void findRoot(int state) {
    int first = state;
    while (root[first] == UNKNOWN) {
      root[first] = first;
      first = before(first);
    }
    int found = root[first];
    for (int next = state; next != first && root[next] == next; next = before(next)) {
      root[next] = found;
    }
  }

  /** Returns this state's only predecessor if both hold just once; otherwise the state itself. */
  int before(int state) {
    int before = once[state] && producer[state] != NONE ? partition.needed(producer[state]) : NONE;
    return before != NONE && once[before] ? before : state;
  }

  private int[] clusters() {
    int[] clusters = new int[partition.size()];
    for (int i = 0; i < clusters.length; i++) {
      int needed = partition.needed(i);
      clusters[i] = needed != NONE && once[needed] ? root[needed] : NONE;
    }
    for (int state = 0; state < root.length; state++) {
      int source = once[state] ? producer[state] : NONE;
      if (source != NONE && clusters[source] == NONE) {
        clusters[source] = root[state];
      }
    }
    return clusters;
  }

  private void measure() {
    firstEnd[root[partition.initial()]] = BEFORE_ALL;
    for (int i = 0; i < partition.size(); i++) {
      if (i < partition.completed() && partition.produced(i) >= 0 && partition.isUnconditional(i)) {
        join(i, partition.produced(i));
      }
      int needed = partition.needed(i);
      if (needed != NONE) {
        join(i, needed);
        // The state was observed, so its producer took effect even if its outcome is unknown.
        if (producer[needed] != NONE) {
          join(producer[needed], needed);
        }
      }
    }
  }

  private void join(int i, int state) {
    firstEnd[root[state]] = Math.min(firstEnd[root[state]], partition.returned(i));
    lastBegin[root[state]] = Math.max(lastBegin[root[state]], partition.invoked(i));
  }

  private int[] furthestSoFar() {
    int[] result = spans.clone();
    for (int i = 1; i < spans.length; i++) {
      if (lastBegin[result[i - 1]] >= lastBegin[spans[i]]) {
        result[i] = result[i - 1];
      }
    }
    return result;
  }

  /** Returns an operation that may produce the state; the only one if it holds {@link #once}. */
  int producer(int state) {
    return producer[state];
  }

  /** Returns whether at most one operation produces the state, so that it holds only once. */
  boolean once(int state) {
    return once[state];
  }

  /** Returns the first state of this state's cluster, which serves as the cluster's id. */
  int root(int state) {
    return root[state];
  }

  /**
   * Returns the earliest completion time of a cluster's operations; {@code NEVER} if it has none.
   */
  long firstEnd(int cluster) {
    return firstEnd[cluster];
  }

  /** Returns the latest invocation time in a cluster; {@link #BEFORE_ALL} if it is empty. */
  long lastBegin(int cluster) {
    return lastBegin[cluster];
  }

  /** Returns whether one of the cluster's operations completed before another was invoked. */
  boolean isSpan(int cluster) {
    return once[cluster] && firstEnd[cluster] < lastBegin[cluster];
  }

  /** Returns the clusters that have a time span (forward zone), ordered by its start. */
  int[] spans() {
    return spans;
  }

  /** Returns which of the first {@code count} of {@link #spans} ends last, or {@code NONE}. */
  int furthestOf(int count) {
    return count == 0 ? NONE : furthest[count - 1];
  }

  /** Returns how many clusters have a time span that begins before this time. */
  int spansBefore(long time) {
    return BinarySearch.countWhile(spans.length, i -> firstEnd[spans[i]] < time);
  }

  /** Returns the cluster of an operation, or {@link HistoryPartition#NONE}. */
  int of(int i) {
    return cluster[i];
  }

  /** Returns the operations that certainly take effect in a cluster, possibly with duplicates. */
  IntStream members(int cluster) {
    IntStream producers =
        IntStream.range(0, partition.size())
            .map(partition::needed)
            .filter(state -> state != NONE && root[state] == cluster && producer[state] != NONE)
            .map(state -> producer[state]);
    return IntStream.concat(
        IntStream.range(0, partition.size())
            .filter(i -> hasRoot(partition.needed(i), cluster) || certainlyProduces(i, cluster)),
        producers);
  }

  private boolean hasRoot(int state, int cluster) {
    return state >= 0 && root[state] == cluster;
  }

  private boolean certainlyProduces(int i, int cluster) {
    return i < partition.completed()
        && partition.isUnconditional(i)
        && hasRoot(partition.produced(i), cluster);
  }

  /**
   * Returns, for each operation, the time at which the search first tries to linearize it; these
   * times keep the operations of a cluster together. A cluster with a time span goes at the start
   * of the span. Any other goes at its latest invocation, or after the span that contains that
   * invocation. This is a valid order for a linearizable history of reads, unique writes and
   * appends, and successful compare-and-sets.
   */
  long[] preferences() {
    long[] preferences = new long[partition.size()];
    for (int i = 0; i < preferences.length; i++) {
      preferences[i] =
          cluster[i] == NONE ? outsideSpans(partition.invoked(i)) : preference(cluster[i]);
    }
    return preferences;
  }

  private long preference(int cluster) {
    return isSpan(cluster) ? firstEnd[cluster] : outsideSpans(lastBegin[cluster]);
  }

  private long outsideSpans(long time) {
    int before = furthestOf(spansBefore(time));
    return before == NONE ? time : Math.max(time, lastBegin[before]);
  }
}
