package dev.faultline.isolation;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Decides isolation levels without dependency graphs, by trying every commit order against the
 * state-based definitions of Crooks, Pu, Alvisi and Clement (PODC 2017).
 */
final class BruteForceIsolation {
  private final boolean lists;
  private final ConsistencyModel level;
  private final List<Operation> order = new ArrayList<>();
  private final List<Map<Object, List<Object>>> states = new ArrayList<>(List.of(Map.of()));

  private BruteForceIsolation(boolean lists, ConsistencyModel level) {
    this.lists = lists;
    this.level = level;
  }

  static boolean satisfies(List<Operation> history, boolean lists, ConsistencyModel level) {
    return new BruteForceIsolation(lists, level)
        .canCommit(
            history.stream().filter(each -> !(each.outcome() instanceof Outcome.Failed)).toList());
  }

  private boolean canCommit(List<Operation> remaining) {
    if (remaining.stream().noneMatch(BruteForceIsolation::isOk)) {
      return true;
    }
    for (Operation next : remaining) {
      if (remaining.stream().noneMatch(other -> mustPrecede(other, next))
          && passesCommitTest(next)) {
        Map<Object, List<Object>> state = new HashMap<>(states.getLast());
        steps(next).forEach(step -> apply(state, step));
        order.add(next);
        states.add(state);
        if (canCommit(remaining.stream().filter(other -> other != next).toList())) {
          return true;
        }
        order.removeLast();
        states.removeLast();
      }
    }
    return false;
  }

  private boolean passesCommitTest(Operation transaction) {
    if (!isOk(transaction)) {
      return true;
    }
    if (level.implies(ConsistencyModel.SERIALIZABLE)) {
      return readsFrom(states.getLast(), transaction);
    }
    return level.implies(ConsistencyModel.SNAPSHOT_ISOLATION)
        ? readsASnapshot(transaction)
        : readsCommittedStates(transaction)
            && (!level.implies(ConsistencyModel.MONOTONIC_ATOMIC_VIEW)
                || readsAtomically(transaction));
  }

  private boolean readsASnapshot(Operation transaction) {
    for (int i = order.size(); !readsFrom(states.get(i), transaction); i--) {
      if (i == 0
          || mustPrecede(order.get(i - 1), transaction)
          || !Collections.disjoint(writeSet(order.get(i - 1)), writeSet(transaction))) {
        return false;
      }
    }
    return true;
  }

  private boolean readsCommittedStates(Operation transaction) {
    List<Map<Object, List<Object>>> visible = new ArrayList<>(states);
    List<Object> written = new ArrayList<>();
    for (MicroOp step : steps(transaction)) {
      visible.add(new HashMap<>(visible.getLast()));
      if (step instanceof MicroOp.Write) {
        written.add(step.key());
      }
      if (!apply(visible.getLast(), step)
          && (written.contains(step.key())
              || visible.stream().noneMatch(state -> apply(state, step)))) {
        return false;
      }
    }
    return true;
  }

  /** No read is older than a write of a transaction that another, or an earlier, read observed. */
  private boolean readsAtomically(Operation transaction) {
    List<MicroOp> steps = steps(transaction);
    List<MicroOp.Read> reads = new ArrayList<>();
    for (MicroOp step : steps) {
      if (step instanceof MicroOp.Read read && (lists || !wrote(transaction, read))) {
        List<?> ofOthers =
            read.values().stream()
                .filter(value -> !steps.contains(new MicroOp.Write(read.key(), value)))
                .toList();
        reads.add(new MicroOp.Read(read.key(), ofOthers));
      }
    }
    for (int i = 0; i < reads.size(); i++) {
      int observed = writerOf(reads.get(i));
      int from = level.implies(ConsistencyModel.READ_ATOMIC) ? 0 : i;
      for (MicroOp.Read other : reads.subList(from, reads.size())) {
        if (writerOf(other) < observed && writeSet(order.get(observed)).contains(other.key())) {
          return false;
        }
      }
    }
    return true;
  }

  /** Returns the position of the writer in the order, or -1 for the initial state. */
  private int writerOf(MicroOp.Read read) {
    return IntStream.range(0, order.size())
        .filter(i -> wrote(order.get(i), read))
        .findFirst()
        .orElse(-1);
  }

  private static boolean wrote(Operation transaction, MicroOp.Read read) {
    return !read.values().isEmpty()
        && steps(transaction).contains(new MicroOp.Write(read.key(), read.values().getLast()));
  }

  private boolean readsFrom(Map<Object, List<Object>> snapshot, Operation transaction) {
    Map<Object, List<Object>> state = new HashMap<>(snapshot);
    return steps(transaction).stream().allMatch(step -> apply(state, step));
  }

  /** Applies a write, or returns whether a read matches. */
  private boolean apply(Map<Object, List<Object>> state, MicroOp step) {
    List<Object> before = state.getOrDefault(step.key(), List.of());
    if (step instanceof MicroOp.Write write) {
      List<Object> after = new ArrayList<>(lists ? before : List.of());
      after.add(write.value());
      state.put(step.key(), after);
    }
    return !(step instanceof MicroOp.Read read) || before.equals(read.values());
  }

  private boolean mustPrecede(Operation first, Operation second) {
    boolean sameSession = first.process() == second.process() && first.id() < second.id();
    if (level.key().startsWith("strong-session")) {
      return isOk(first) && sameSession;
    }
    return level.key().startsWith("str")
        && isOk(first)
        && (sameSession || first.completed() < second.invoked());
  }

  private static List<Object> writeSet(Operation transaction) {
    return steps(transaction).stream()
        .filter(MicroOp.Write.class::isInstance)
        .map(MicroOp::key)
        .toList();
  }

  private static boolean isOk(Operation operation) {
    return operation.outcome() instanceof Outcome.Ok;
  }

  static List<MicroOp> steps(Operation operation) {
    return ((Transaction)
            (operation.outcome() instanceof Outcome.Ok<?> ok ? ok.result() : operation.operation()))
        .steps();
  }
}
