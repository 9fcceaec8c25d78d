package dev.faultline.histories;

import dev.faultline.check.Model;
import dev.faultline.check.VacuousHistory;
import dev.faultline.consistency.Access;
import dev.faultline.consistency.ReadWriteModel;
import dev.faultline.histories.model.Elements;
import dev.faultline.histories.model.Keyed;
import dev.faultline.histories.model.QueueOperation;
import dev.faultline.histories.syntax.ParsedValueHelpers;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.isolation.MicroOp;
import dev.faultline.isolation.Transaction;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares what successful operations read and wrote, to warn of a faulty test harness. */
record HarnessSanityCheck(Optional<Model<?, ?, ?>> model, List<Operation> operations) {
  boolean hasResults() {
    return !VacuousHistory.isVacuous(operations);
  }

  /** Returns whether operations wrote, and none read. */
  boolean onlyWrites() {
    return accesses().anyMatch(each -> !each.isEmpty())
        && accesses().flatMap(List::stream).allMatch(Access::writes);
  }

  /**
   * Returns why a pass proves little. A model without reads, such as a lock, needs only results.
   */
  Optional<String> vacuity() {
    if (!hasResults()) {
      return Optional.of(VacuousHistory.WARNING);
    }
    if (accesses().flatMap(List::stream).noneMatch(Access::writes)
        || accesses().anyMatch(this::observesWrite)) {
      return Optional.empty();
    }
    return Optional.of(
        onlyWrites()
            ? "No successful operation read anything, so the writes were not checked."
            : "Writes were acknowledged, but no other operation observed their effect.");
  }

  /** Describes a value that was read, and that findings print like a different, written one. */
  Optional<String> typeMismatch() {
    Set<Object> written = new HashSet<>();
    Map<String, Object> byText = new HashMap<>();
    values(true).filter(written::add).forEach(value -> byText.put(value.toString(), value));
    return values(false)
        .filter(value -> !written.contains(value) && byText.containsKey(value.toString()))
        .findFirst()
        .map(value ->
            "The value "
                + ParsedValueHelpers.show(value)
                + " was read and "
                + ParsedValueHelpers.show(byText.get(value.toString()))
                + " was written; their types differ, so they count as different values.");
  }

  private Stream<Object> values(boolean written) {
    return accesses()
        .flatMap(List::stream)
        .filter(access -> access.writes() == written)
        .<Object>flatMap(access ->
            switch (access) {
              case Access.Read read -> Stream.ofNullable(read.value());
              case Access.Write write -> Stream.ofNullable(write.value());
              case Access.ReadSet read -> read.elements().stream();
              case Access.Add add -> Stream.of(add.element());
              default -> Stream.empty();
            });
  }

  /** Returns whether an operation saw more than the initial state and its own writes. */
  private boolean observesWrite(List<Access> operation) {
    Set<Access> own = new HashSet<>();
    for (Access access : operation) {
      if (access.writes()) {
        own.add(access);
      } else if (observesWrite(access, own)) {
        return true;
      }
    }
    return false;
  }

  private boolean observesWrite(Access read, Set<Access> own) {
    Object initial = initialValue(read.key());
    return switch (read) {
      case Access.Read(Object key, Object value) ->
          !Objects.equals(value, initial) && !own.contains(new Access.Write(key, value));
      case Access.ReadSet(Object key, Collection<?> elements) ->
          elements.stream().anyMatch(each -> !own.contains(new Access.Add(key, each)));
      case Access.ReadCounter counter ->
          counter.value() != (initial instanceof Number number ? number.longValue() : 0);
      case Access.Mismatch mismatch -> Objects.equals(mismatch.value(), initial);
      default -> false;
    };
  }

  private @Nullable Object initialValue(Object key) {
    return model.orElse(null) instanceof ReadWriteModel<?, ?, ?> known
        ? known.initialValue(key)
        : null;
  }

  /** Returns the accesses of each successful operation. */
  private Stream<List<Access>> accesses() {
    return operations.stream()
        .flatMap(each ->
            each.outcome() instanceof Outcome.Ok<?> ok
                ? Stream.of(accesses(each.operation(), ok.result()))
                : Stream.empty());
  }

  /** Order does not matter here, so queues and the keys of transactions count as sets. */
  @SuppressWarnings("unchecked") // The checker has already applied the model to these operations.
  private List<Access> accesses(Object request, Object result) {
    if (request instanceof Keyed keyed) {
      return accesses(keyed.request(), result);
    }
    if (model.orElse(null) instanceof ReadWriteModel<?, ?, ?> known) {
      return ((ReadWriteModel<?, Object, Object>) known).accesses(request, Optional.of(result));
    }
    if (request instanceof QueueOperation.Enqueue(Object element)) {
      return List.of(new Access.Add("queue", element));
    }
    return switch (result) {
      case Elements elements -> List.of(new Access.ReadSet("queue", elements.values()));
      case Transaction transaction ->
          transaction.steps().stream().map(HarnessSanityCheck::access).toList();
      default -> List.of();
    };
  }

  private static Access access(MicroOp step) {
    return switch (step) {
      case MicroOp.Read read -> new Access.ReadSet(read.key(), read.values());
      case MicroOp.Write write -> new Access.Add(write.key(), write.value());
    };
  }
}
