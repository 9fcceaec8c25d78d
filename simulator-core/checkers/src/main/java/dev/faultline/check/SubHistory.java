package dev.faultline.check;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.values.Durations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The part of a history that belongs to one partition, such as one key.
 *
 * @param effective operations that may have had an effect, by invocation
 * @param failed operations that had none
 */
record SubHistory<S, O, R>(
    Model<S, O, R> model, List<Operation> effective, List<Operation> failed) {
  SubHistory(Model<S, O, R> model) {
    this(model, new ArrayList<>(), new ArrayList<>());
  }

  @SuppressWarnings("unchecked") // a history of a service holds the service's operations
  O request(Operation operation) {
    return (O) operation.operation();
  }

  @SuppressWarnings("unchecked") // and their results
  Optional<R> result(Operation operation) {
    return operation.outcome() instanceof Outcome.Ok<?> ok
        ? Optional.of((R) ok.result())
        : Optional.empty();
  }

  /** Adds the operation that was invoked next, unless it is a read of unknown outcome. */
  void add(Operation operation) {
    switch (operation.outcome()) {
      case Outcome.Ok<?> ok -> effective.add(operation);
      case Outcome.Failed<?> failure -> failed.add(operation);
      case Outcome.Unknown<?> unknown -> {
        if (!(effect(operation) instanceof Model.Effect.Nothing)) {
          effective.add(operation);
        }
      }
    }
  }

  Model.Effect<S> effect(Operation operation) {
    return model.effect(request(operation), result(operation));
  }

  /** Describes an operation: {@code c1 got k4 = v17 (12.3s..12.4s)}. */
  String describe(Operation operation) {
    String end =
        switch (operation.outcome()) {
          case Outcome.Ok<?> ok -> time(operation.completed());
          case Outcome.Failed<?> failure -> time(operation.completed()) + ", failed";
          case Outcome.Unknown<?> unknown -> ", outcome unknown";
        };
    String what = phrase(operation);
    return operation.client() + " " + what + " (" + time(operation.invoked()) + ".." + end + ")";
  }

  /** Describes what an operation did: {@code got k4 = v17}. */
  String phrase(Operation operation) {
    return model.describe(request(operation), result(operation));
  }

  /** Returns the history's own version of an operation that {@link #until} may have left open. */
  Operation original(Operation operation) {
    return operation.outcome() instanceof Outcome.Unknown
        ? effective.stream()
            .filter(each -> each.id() == operation.id())
            .findFirst()
            .orElse(operation)
        : operation;
  }

  private static String time(long nanos) {
    return Durations.format(nanos < 1_000 ? nanos : nanos - nanos % 1_000);
  }

  /** Numbers the operations and states for the search; see {@link HistoryPartition}. */
  HistoryPartition<S, O, R> number(boolean merged, long maxWords) {
    return new HistoryPartition<>(this, merged, maxWords);
  }

  /** Returns the operations that returned a result, in order of completion. */
  List<Operation> completed() {
    return effective.stream()
        .filter(operation -> operation.outcome() instanceof Outcome.Ok)
        .sorted(Comparator.comparingLong(Operation::completed).thenComparingLong(Operation::id))
        .toList();
  }

  /** Returns the history when {@code last} completed; open operations get an unknown outcome. */
  SubHistory<S, O, R> until(Operation last) {
    List<Operation> known = new ArrayList<>();
    for (Operation operation : effective) {
      if (operation.invoked() <= last.completed()) {
        known.add(isAfter(operation, last) ? open(operation) : operation);
      }
    }
    return new SubHistory<>(model, known, failed);
  }

  private static boolean isAfter(Operation operation, Operation last) {
    return operation.completed() > last.completed()
        || (operation.completed() == last.completed() && operation.id() > last.id());
  }

  private static Operation open(Operation operation) {
    return new Operation(
        operation.id(),
        operation.client(),
        operation.process(),
        operation.operation(),
        new Outcome.Unknown<>(),
        operation.intended(),
        operation.invoked(),
        operation.completed());
  }
}
