package dev.faultline.check;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apiguardian.api.API;

/**
 * The sequential specification of a service: what a single copy does, one operation at a time.
 *
 * <p>{@link #initial}, {@link #step}, {@link #stepUnseen} and {@link #partition} define it
 * completely. {@link #needs}, {@link #effect}, {@link #alwaysChanges}, {@link #origins}, {@link
 * #authors}, {@link #indistinct} and {@link #unnoticed} are optional hints that speed up the
 * checker and never change its verdict.
 *
 * @param <S> the state; immutable, with {@code equals} and {@code hashCode}
 * @param <O> the operations
 * @param <R> the results
 */
@API(status = API.Status.STABLE)
public interface Model<S, O, R> {
  /** Returns the state before any operation. */
  S initial();

  /**
   * Applies an operation that returned a result.
   *
   * @return the state afterwards, or empty when no copy in this state could return that result
   */
  Optional<S> step(S state, O operation, R result);

  /** Returns the state after an operation whose result is unknown. */
  S stepUnseen(S state, O operation);

  /** Returns the key of an operation's partition; each partition is checked separately. */
  Object partition(O operation);

  /** Returns the only state in which an operation can return this result; empty unless just one. */
  default Optional<S> needs(O operation, R result) {
    return Optional.empty();
  }

  /** Returns how an operation changes the state; {@code result} is empty if it is unknown. */
  default Effect<S> effect(O operation, Optional<R> result) {
    return new Effect.Varies<>(state -> true, state -> Optional.empty());
  }

  /** Returns whether the operation changes every state it is applied to; false if unknown. */
  default boolean alwaysChanges(O operation) {
    return false;
  }

  /**
   * Returns the states that may have held before the operation produced {@code left}. The checker
   * uses it when there are several, so that {@link Effect} cannot name one.
   *
   * @return all of them; or nothing when they are not known
   */
  default List<S> origins(O operation, S left) {
    return List.of();
  }

  /**
   * Builds an index of the operations that may produce a state, to avoid testing each one.
   *
   * @param varying operations of one partition whose {@link Effect.Varies effect varies}
   * @return for a state, the ascending list indexes of all operations that may have changed another
   *     state into it; false positives are allowed
   */
  default Function<S, List<Integer>> authors(List<O> varying) {
    List<Integer> all = IntStream.range(0, varying.size()).boxed().toList();
    return state -> all;
  }

  /**
   * Returns a test for states that this history cannot tell apart, such as values that were never
   * read or compared. For any two such states, each operation must be possible in both or in
   * neither. It must also leave both unchanged, or lead from both to the same state, or lead to two
   * such states again.
   *
   * @param history the operations of one partition that may have taken effect
   * @return true for such states only
   */
  default Predicate<S> indistinct(List<Seen<O, R>> history) {
    return state -> false;
  }

  /**
   * Returns a test for operations whose effect no client can have observed: any linearization stays
   * valid without them. The checker drops such an operation if its outcome is unknown.
   *
   * @param history the operations of one partition that may have taken effect
   * @return true for such operations only
   */
  default Predicate<O> unnoticed(List<Seen<O, R>> history) {
    return operation -> false;
  }

  /**
   * Estimates the memory that a state takes, beyond what it shares with operations and results. It
   * counts against the checker's memory limit, so that a search through ever longer values ends in
   * time.
   *
   * @return the approximate number of 64-bit words
   */
  default long words(S state) {
    return 1;
  }

  /**
   * Describes an operation as a phrase that follows a client's name, such as {@code got k4 = v17}.
   *
   * @param result what it returned; empty if unknown
   */
  default String describe(O operation, Optional<R> result) {
    return "did " + operation + result.map(seen -> " and saw " + seen).orElse("");
  }

  /**
   * Describes an operation without its key, such as {@code read v17}, for the headline of an {@link
   * Anomaly}, which lists several operations on one key. The phrase begins with a verb, which is
   * omitted where it would be repeated.
   *
   * @param result what it returned; empty if unknown
   */
  default String describeBriefly(O operation, Optional<R> result) {
    return describe(operation, result);
  }

  /** An operation and its result, which is empty if it is unknown. */
  record Seen<O, R>(O operation, Optional<R> result) {}

  /**
   * How an operation changes the state.
   *
   * @param <S> the state
   */
  sealed interface Effect<S> {
    /** The operation leaves the state unchanged. */
    record Nothing<S>() implements Effect<S> {}

    /** The operation produces this state, whatever the previous state was. */
    record Leaves<S>(S state) implements Effect<S> {}

    /**
     * The operation either produces this state or leaves the state unchanged.
     *
     * @param from the only state that it changes; empty when there may be several
     */
    record MayLeave<S>(S state, Optional<S> from) implements Effect<S> {}

    /**
     * The state that the operation produces depends on the previous state, as with an append.
     *
     * @param mayLeave false for states into which the operation certainly cannot change another
     *     state
     * @param from given a resulting state, the only possible previous state; empty when there may
     *     be several
     */
    record Varies<S>(Predicate<S> mayLeave, Function<S, Optional<S>> from) implements Effect<S> {}
  }
}
