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
  /** The state before any operation. */
  S initial();

  /**
   * Applies an operation that returned a result.
   *
   * @return the state afterwards, or empty when no copy in this state could return that result
   */
  Optional<S> step(S state, O operation, R result);

  /**
   * Applies an operation whose result is unknown.
   *
   * @return the state afterwards
   */
  S stepUnseen(S state, O operation);

  /**
   * Returns an operation's partition. Partitions are independent and are checked separately.
   *
   * @return a key of this operation's partition, equal for equal partitions
   */
  Object partition(O operation);

  /**
   * Returns the only state in which an operation can return this result.
   *
   * @return empty when there are several such states, or none
   */
  default Optional<S> needs(O operation, R result) {
    return Optional.empty();
  }

  /**
   * How an operation changes the state.
   *
   * @param result what it returned; empty if unknown
   */
  default Effect<S> effect(O operation, Optional<R> result) {
    return new Effect.Varies<>(state -> true, state -> Optional.empty());
  }

  /**
   * Returns whether an operation that takes effect changes every possible state.
   *
   * @return false when it depends, or is not known
   */
  default boolean alwaysChanges(O operation) {
    return false;
  }

  /**
   * Returns the states that an operation changes into a given one, for cases in which {@link
   * Effect} names none because there are several.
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
   * Identifies the states that a history cannot distinguish, such as values never read or compared.
   * In any two of them, each operation is possible in both or in neither, and leaves both
   * unchanged, or produces the same state, or again two such states.
   *
   * @param history the operations of one partition that may have taken effect
   * @return true for such states only
   */
  default Predicate<S> indistinct(List<Seen<O, R>> history) {
    return state -> false;
  }

  /**
   * Identifies the operations whose effect cannot have been observed: any order that explains all
   * results also does so without them. The checker drops those with an unknown outcome.
   *
   * @param history the operations of one partition that may have taken effect
   * @return true for such operations only
   */
  default Predicate<O> unnoticed(List<Seen<O, R>> history) {
    return operation -> false;
  }

  /**
   * Estimates the memory of a state that no operation or result already holds. It counts against
   * the limit, so that a search through ever longer values ends in time.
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
   * Describes an operation for a headline, which lists several on one key: {@code read v17}. The
   * phrase begins with a verb, which is omitted where it would be repeated.
   *
   * @param result what it returned; empty if unknown
   */
  default String describeBriefly(O operation, Optional<R> result) {
    return describe(operation, result);
  }

  /**
   * An operation and its result.
   *
   * @param result what it returned; empty if unknown
   */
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
     * The state that the operation produces depends on the previous state.
     *
     * @param mayLeave false for states that it certainly does not leave when it changes the state
     * @param from the only state that it changes into a given one; empty when there may be several
     */
    record Varies<S>(Predicate<S> mayLeave, Function<S, Optional<S>> from) implements Effect<S> {}
  }
}
