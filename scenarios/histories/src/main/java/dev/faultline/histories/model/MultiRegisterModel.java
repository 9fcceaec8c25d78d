package dev.faultline.histories.model;

import dev.faultline.check.Finding;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.ModelWithOwnLinearizer;
import dev.faultline.consistency.Access;
import dev.faultline.consistency.ReadWriteModel;
import dev.faultline.history.Operation;
import dev.faultline.isolation.MicroOp;
import dev.faultline.isolation.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The sequential model of registers that a {@link Transaction} reads and writes atomically. Values
 * need not be unique. In a result, a read without a value found its key absent, and a read whose
 * value is not known is left out.
 *
 * @param initial the initial values of some keys
 * @param otherwise the initial value of all other keys; empty if they are absent
 */
public record MultiRegisterModel(Map<?, ?> initial, Optional<?> otherwise)
    implements ModelWithOwnLinearizer<Map<?, ?>, Transaction, Transaction>,
        ReadWriteModel<Map<?, ?>, Transaction, Transaction> {
  @Override
  public Optional<Map<?, ?>> step(Map<?, ?> state, Transaction operation, Transaction result) {
    Map<?, ?> current = state;
    for (MicroOp step : result.steps()) {
      if (step instanceof MicroOp.Read read
          && !read.values().equals(valueOf(current, read.key()))) {
        return Optional.empty();
      }
      current = apply(current, step);
    }
    return Optional.of(current);
  }

  @Override
  public Map<?, ?> stepUnseen(Map<?, ?> state, Transaction operation) {
    Map<?, ?> current = state;
    for (MicroOp step : operation.steps()) {
      current = apply(current, step);
    }
    return current;
  }

  /** Returns what a read of the key returns: one value, or none. */
  List<?> valueOf(Map<?, ?> state, Object key) {
    Object value = state.get(key);
    return value == null ? otherwise.stream().toList() : List.of(value);
  }

  private static Map<?, ?> apply(Map<?, ?> state, MicroOp step) {
    if (!(step instanceof MicroOp.Write(Object key, Object value))) {
      return state;
    }
    Map<Object, Object> after = new HashMap<>(state);
    after.put(key, value);
    return after;
  }

  @Override
  public Object partition(Transaction operation) {
    return "registers";
  }

  @Override
  public Effect<Map<?, ?>> effect(Transaction operation, Optional<Transaction> result) {
    return writes(result.orElse(operation))
        ? ModelWithOwnLinearizer.super.effect(operation, result)
        : new Effect.Nothing<>();
  }

  @Override
  public long words(Map<?, ?> state) {
    return 8 + 6L * state.size();
  }

  @Override
  public List<Access> accesses(Transaction operation, Optional<Transaction> result) {
    List<Access> accesses = new ArrayList<>();
    for (MicroOp step : result.orElse(operation).steps()) {
      if (step instanceof MicroOp.Write(Object key, Object value)) {
        accesses.add(new Access.Write(key, value));
      } else if (result.isPresent() && step instanceof MicroOp.Read(Object key, List<?> values)) {
        accesses.add(new Access.Read(key, values.isEmpty() ? null : values.getFirst()));
      }
    }
    return accesses;
  }

  @Override
  public @Nullable Object initialValue(Object key) {
    return valueOf(initial, key).stream().findFirst().orElse(null);
  }

  @Override
  public String describe(Transaction operation, Optional<Transaction> result) {
    return result.orElse(operation).steps().stream()
        .map(step -> describeStep(step, result.isPresent()))
        .collect(Collectors.joining(" and "));
  }

  private static String describeStep(MicroOp step, boolean returned) {
    return switch (step) {
      case MicroOp.Write(Object key, Object value) -> "wrote " + key + " = " + value;
      case MicroOp.Read read when !returned -> "asked for " + read.key();
      case MicroOp.Read(Object key, List<?> values) ->
          values.isEmpty() ? "found " + key + " absent" : "read " + key + " = " + values.getFirst();
    };
  }

  @Override
  public HistoryReport check(List<Operation> history, Search search) {
    Optional<Finding> finding = PerRegisterCheck.violation(this, history, search);
    return finding.isEmpty()
        ? search.run(this, history)
        : HistoryOperationHelpers.report(
            history.stream().filter(MultiRegisterModel::mayMatter).count(), finding);
  }

  private static boolean mayMatter(Operation operation) {
    return HistoryOperationHelpers.isOk(operation)
        || (!HistoryOperationHelpers.isFailed(operation)
            && writes((Transaction) operation.operation()));
  }

  private static boolean writes(Transaction transaction) {
    return transaction.steps().stream().anyMatch(MicroOp.Write.class::isInstance);
  }
}
