package dev.faultline.protocols.transactions;

import dev.faultline.check.Model;
import dev.faultline.protocols.transactions.TxnOperation.Read;
import dev.faultline.protocols.transactions.TxnOperation.Skew;
import dev.faultline.protocols.transactions.TxnOperation.Update;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The sequential model of a transactional store. Any two transactions can share a key, so all keys
 * form one state, and a history that is linearizable for it is strictly serializable.
 */
final class TxnModel implements Model<ImmutableKeyValueState<String>, TxnOperation, Found> {
  /** The estimated memory, in words, for one key and its value. */
  static final long WORDS_PER_KEY = 2;

  private static final String ALL = "all keys";

  @Override
  public ImmutableKeyValueState<String> initial() {
    return ImmutableKeyValueState.none();
  }

  @Override
  public Optional<ImmutableKeyValueState<String>> step(
      ImmutableKeyValueState<String> state, TxnOperation operation, Found found) {
    List<String> read = KvTransactionMapper.reads(operation);
    return matches(state, read, found.values())
        ? Optional.of(stepUnseen(state, operation))
        : Optional.empty();
  }

  private static boolean matches(
      ImmutableKeyValueState<String> state, List<String> keys, List<Optional<String>> values) {
    boolean matches = keys.size() == values.size();
    for (int i = 0; i < keys.size() && matches; i++) {
      matches = state.get(keys.get(i)).equals(values.get(i));
    }
    return matches;
  }

  @Override
  public ImmutableKeyValueState<String> stepUnseen(
      ImmutableKeyValueState<String> state, TxnOperation operation) {
    return switch (operation) {
      case Read read -> state;
      case Skew skew -> state.with(skew.key(), skew.value());
      case Update(List<String> read, List<String> write, String value) -> {
        ImmutableKeyValueState<String> after = state;
        for (String key : write) {
          after = after.with(key, value);
        }
        yield after;
      }
    };
  }

  @Override
  public Object partition(TxnOperation operation) {
    return ALL;
  }

  @Override
  public Effect<ImmutableKeyValueState<String>> effect(
      TxnOperation operation, Optional<Found> found) {
    return KvTransactionMapper.update(operation).orElse(null)
            instanceof Update(List<String> read, List<String> write, String value)
        ? new Effect.Varies<>(
            state -> write.stream().allMatch(key -> state.get(key).equals(Optional.of(value))),
            state -> Optional.empty())
        : new Effect.Nothing<>();
  }

  /**
   * Selects the updates whose value no transaction read. Updates are unconditional, so these can be
   * treated as never executed.
   */
  @Override
  public Predicate<TxnOperation> unnoticed(List<Seen<TxnOperation, Found>> history) {
    Set<String> read = new HashSet<>();
    for (Seen<TxnOperation, Found> seen : history) {
      seen.result().ifPresent(found -> found.values().forEach(value -> value.ifPresent(read::add)));
    }
    return operation ->
        KvTransactionMapper.update(operation)
            .filter(update -> !read.contains(update.value()))
            .isPresent();
  }

  @Override
  public long words(ImmutableKeyValueState<String> state) {
    return WORDS_PER_KEY * (1L + state.size());
  }

  @Override
  public String describe(TxnOperation operation, Optional<Found> found) {
    return switch (operation) {
      case Read(List<String> keys) ->
          found.map(seen -> "read " + pairs(keys, seen)).orElse("asked for " + keys);
      case Skew skew -> describe(skew.asUpdate(), found);
      case Update(List<String> read, List<String> write, String value) ->
          found.map(seen -> read.isEmpty() ? "" : "read " + pairs(read, seen) + " and ").orElse("")
              + (found.isPresent() ? "wrote " : "asked to write ")
              + value
              + " to "
              + String.join(", ", write);
    };
  }

  private static String pairs(List<String> keys, Found found) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < keys.size(); i++) {
      text.append(i == 0 ? "" : ", ").append(keys.get(i));
      text.append(found.values().get(i).map(value -> " = " + value).orElse(" absent"));
    }
    return text.toString();
  }
}
