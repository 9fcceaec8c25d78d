package dev.faultline.check;

import static dev.faultline.check.HistoryPartition.NONE;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** An index from each state of a model to the operations that may produce it. */
final class OperationsByResultingState<S> {
  private static final int NOT_CACHED = NONE - 1;

  /** The work charged for each operation that a lookup returns, in 64-bit words written. */
  private static final long WORDS_EACH = 2;

  private final HistoryPartition<S, ?, ?> partition;

  // A linked list for each state of the operations that produce exactly that state.
  private final int[] firstFixed;
  private final int[] nextFixed;

  /** The operations whose resulting state depends on the previous state, such as appends. */
  private final int[] varying;

  private final Function<S, List<Integer>> authors;

  /** Caches {@link #varyingProducers} by state, because the lookup may be slow and is repeated. */
  private int[] varyingCache;

  /**
   * Indexes a partition.
   *
   * @param states the number of states that operations need or certainly produce
   * @param varying the operations whose resulting state varies
   * @param authors for a state, the indexes of its possible producers, with false positives
   */
  OperationsByResultingState(
      HistoryPartition<S, ?, ?> partition,
      int states,
      int[] varying,
      Function<S, List<Integer>> authors) {
    this.partition = partition;
    this.varying = varying;
    this.authors = authors;
    firstFixed = new int[states];
    nextFixed = new int[partition.size()];
    Arrays.fill(firstFixed, NONE);
    for (int i = partition.size() - 1; i >= 0; i--) {
      int produced = partition.produced(i);
      if (produced >= 0) {
        nextFixed[i] = firstFixed[produced];
        firstFixed[produced] = i;
      }
    }
    varyingCache = new int[2 * states];
    Arrays.fill(varyingCache, NOT_CACHED);
  }

  /** Returns all operations that may produce the state. */
  IntStream all(int state) {
    return IntStream.concat(
        IntStream.iterate(firstFixed(state), i -> i != NONE, i -> nextFixed[i]), allVarying(state));
  }

  /** Returns the append-like operations that may produce the state. */
  IntStream allVarying(int state) {
    return varyingProducers(state) == NONE ? IntStream.empty() : varying(state);
  }

  private IntStream varying(int state) {
    List<Integer> places = authors.apply(partition.state(state));
    partition.wrote(WORDS_EACH * places.size());
    return places.stream()
        .mapToInt(place -> varying[place])
        .filter(i -> partition.mayLeave(i, state));
  }

  /** Returns the only operation that may produce the state, or {@link HistoryPartition#NONE}. */
  int only(int state) {
    int only = firstFixed(state);
    if (only == NONE) {
      return severalVary(state) ? NONE : firstVarying(state);
    }
    return nextFixed[only] == NONE && firstVarying(state) == NONE ? only : NONE;
  }

  /** Returns the first operation, such as a put, that writes just this state, or {@code NONE}. */
  private int firstFixed(int state) {
    return state < firstFixed.length ? firstFixed[state] : NONE;
  }

  /** Returns any operation that may produce the state, or {@link HistoryPartition#NONE}. */
  int some(int state) {
    int first = firstFixed(state);
    return first == NONE ? firstVarying(state) : first;
  }

  /** Returns the first append-like operation that may produce this state, or {@code NONE}. */
  private int firstVarying(int state) {
    int encoded = varyingProducers(state);
    return encoded == NONE ? NONE : encoded / 2;
  }

  /** Returns whether several append-like operations may produce this state. */
  private boolean severalVary(int state) {
    int encoded = varyingProducers(state);
    return encoded != NONE && encoded % 2 == 1;
  }

  /** Returns 2 × the first append-like producer's id, + 1 if there are more; or {@code NONE}. */
  private int varyingProducers(int state) {
    if (varying.length == 0) {
      return NONE;
    }
    if (state >= varyingCache.length) {
      int known = varyingCache.length;
      varyingCache = Arrays.copyOf(varyingCache, 2 * state + 1);
      Arrays.fill(varyingCache, known, varyingCache.length, NOT_CACHED);
    }
    if (varyingCache[state] == NOT_CACHED) {
      varyingCache[state] = findVarying(state);
    }
    return varyingCache[state];
  }

  private int findVarying(int state) {
    int[] firstTwo = varying(state).limit(2).toArray();
    return firstTwo.length == 0 ? NONE : 2 * firstTwo[0] + firstTwo.length - 1;
  }
}
