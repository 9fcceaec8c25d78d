package dev.faultline.consistency;

import dev.faultline.check.Model;
import dev.faultline.check.Model.Effect;
import dev.faultline.check.ModelWithOwnLinearizer;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Applies a model to the operations of a history, which are untyped. */
record UntypedModelAdapter(Model<Object, Object, Object> model) {
  @SuppressWarnings("unchecked") // a history of a data type holds its operations and results
  static UntypedModelAdapter of(Model<?, ?, ?> model) {
    return new UntypedModelAdapter((Model<Object, Object, Object>) model);
  }

  List<Operation> atomicParts(List<Operation> history) {
    return model instanceof ModelWithOwnLinearizer<?, ?, ?> specialized
        ? specialized.atomicParts(history)
        : history;
  }

  boolean hasAccesses() {
    return model instanceof ReadWriteModel;
  }

  List<Access> accesses(Operation operation) {
    return accesses(operation, result(operation));
  }

  List<Access> accesses(Operation operation, Optional<Object> result) {
    return model instanceof ReadWriteModel<Object, Object, Object> readWrite
        ? readWrite.accesses(operation.operation(), result)
        : List.of();
  }

  @Nullable Object initialValue(Object key) {
    return model instanceof ReadWriteModel<?, ?, ?> readWrite ? readWrite.initialValue(key) : null;
  }

  Object partition(Operation operation) {
    return model.partition(operation.operation());
  }

  Effect<Object> effect(Operation operation) {
    return model.effect(operation.operation(), result(operation));
  }

  boolean isReadOnly(Operation operation) {
    return hasAccesses()
        ? accesses(operation).stream().noneMatch(Access::writes)
        : effect(operation) instanceof Effect.Nothing;
  }

  Optional<Object> needs(Operation operation) {
    return result(operation).flatMap(result -> model.needs(operation.operation(), result));
  }

  Optional<Object> step(Object state, Operation operation) {
    return operation.outcome() instanceof Outcome.Ok<?>(Object result)
        ? model.step(state, operation.operation(), result)
        : Optional.of(model.stepUnseen(state, operation.operation()));
  }

  /** Returns whether a single copy that executes the events in this order gives their results. */
  boolean allows(List<HistoryEvent> order) {
    Map<Object, Object> states = new HashMap<>();
    for (HistoryEvent event : order) {
      Object partition = partition(event.operation());
      Optional<Object> after =
          step(states.getOrDefault(partition, model.initial()), event.operation());
      if (after.isEmpty()) {
        return false;
      }
      states.put(partition, after.get());
    }
    return true;
  }

  private static Optional<Object> result(Operation operation) {
    return operation.outcome() instanceof Outcome.Ok<?>(Object result)
        ? Optional.of(result)
        : Optional.empty();
  }
}
