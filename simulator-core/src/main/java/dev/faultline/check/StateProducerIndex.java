package dev.faultline.check;

import static dev.faultline.check.HistoryPartition.NONE;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * An index of the operations that may produce each state.
 *
 * @param <S> the states
 */
final class StateProducerIndex<S> {
  private static final int NOT_CACHED = NONE - 1;

  /**
   * The work charged for looking up one operation that may produce a state, in 64-bit words
   * written.
   */
  private static final long WORDS_EACH = 2;

  private final HistoryPartition<S, ?, ?> partition;

  // A linked list for each state of the operations that produce exactly that state.
  private final int[] firstFixed;
  private final int[] nextFixed;

  /**
   * The operations whose resulting state depends on the previous state, such as appends. The next
   * field finds those that may produce a given state.
   */
  private final int[] varying;

  private final Function<S, List<Integer>> authors;

  /**
   * A cache by state: the first append-like operation that may produce the state, and whether there
   * are more.
   */
  private int[] found;

  /**
   * Indexes a partition.
   *
   * @param states the number of states that operations need or certainly produce
   * @param varying the operations whose resulting state varies
   * @param authors for a state, the indexes of its possible producers, with false positives
   */
  StateProducerIndex(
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
    found = new int[2 * states];
    Arrays.fill(found, NOT_CACHED);
  }

  /** Returns all operations that may produce the state. */
  IntStream all(int state) {
    return IntStream.concat(
        IntStream.iterate(firstFixed(state), i -> i != NONE, i -> nextFixed[i]),
        varyingProducers(state) == NONE ? IntStream.empty() : varying(state));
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

  /**
   * Returns the first operation that is known to produce exactly this state, such as a put, or
   * {@code NONE}.
   */
  private int firstFixed(int state) {
    return state < firstFixed.length ? firstFixed[state] : NONE;
  }

  /** Returns any operation that may produce the state, or {@link HistoryPartition#NONE}. */
  int some(int state) {
    int first = firstFixed(state);
    return first == NONE ? firstVarying(state) : first;
  }

  /**
   * Returns the first operation that may produce this state, among those whose resulting state
   * depends on the previous one, such as appends.
   */
  private int firstVarying(int state) {
    int who = varyingProducers(state);
    return who == NONE ? NONE : who / 2;
  }

  /**
   * Returns whether this state may be produced by several operations whose resulting state depends
   * on the previous one, such as appends.
   */
  private boolean severalVary(int state) {
    int who = varyingProducers(state);
    return who != NONE && who % 2 == 1;
  }

  /**
   * Returns twice the id of the first append-like operation that may produce this state, plus 1 if
   * there are more; or {@code NONE}. The result is cached, because the lookup may be slow and is
   * repeated for the same states.
   */
  private int varyingProducers(int state) {
    if (varying.length == 0) {
      return NONE;
    }
    if (state >= found.length) {
      int known = found.length;
      found = Arrays.copyOf(found, 2 * state + 1);
      Arrays.fill(found, known, found.length, NOT_CACHED);
    }
    if (found[state] == NOT_CACHED) {
      found[state] = findVarying(state);
    }
    return found[state];
  }

  private int findVarying(int state) {
    int[] firstTwo = varying(state).limit(2).toArray();
    return firstTwo.length == 0 ? NONE : 2 * firstTwo[0] + firstTwo.length - 1;
  }
}
