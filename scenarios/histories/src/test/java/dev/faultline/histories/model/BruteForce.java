package dev.faultline.histories.model;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.service.KvOperation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides linearizability by running the {@link Reference} in every order. */
final class BruteForce {
  private final TestedType type;
  private final Set<List<?>> visited = new HashSet<>();

  private BruteForce(TestedType type) {
    this.type = type;
  }

  static boolean isLinearizable(TestedType type, List<Operation> history) {
    // Keys are independent objects. With equal times, one order over all of them would demand more.
    return history.stream()
        .filter(each -> !(each.outcome() instanceof Outcome.Failed))
        .collect(
            Collectors.groupingBy(
                each -> each.operation() instanceof KvOperation kv ? kv.key() : ""))
        .values()
        .stream()
        .allMatch(part -> new BruteForce(type).search(type.initial, part));
  }

  private boolean search(List<String> state, List<Operation> pending) {
    if (pending.stream().noneMatch(each -> each.outcome() instanceof Outcome.Ok)) {
      return true;
    }
    return visited.add(List.of(state, pending))
        && pending.stream()
            .filter(next -> pending.stream().noneMatch(other -> precedes(other, next)))
            .anyMatch(next -> continuesWith(state, pending, next));
  }

  private boolean continuesWith(List<String> state, List<Operation> pending, Operation next) {
    boolean drains = next.operation() instanceof QueueOperation.Drain;
    List<Operation> rest = new ArrayList<>(pending);
    Outcome<?> expected = next.outcome();
    if (drains && expected instanceof Outcome.Ok<?>(Elements(List<?> all)) && !all.isEmpty()) {
      expected = new Outcome.Ok<>(new Elements(all.subList(0, 1)));
      rest.set(
          rest.indexOf(next),
          HistoryOperationHelpers.derive(
              next, next.operation(), new Outcome.Ok<>(new Elements(all.subList(1, all.size())))));
    } else if (!drains || expected instanceof Outcome.Ok) {
      rest.remove(next);
    }
    for (Reference.Step step :
        Reference.execute(type, state, drains ? new QueueOperation.Dequeue() : next.operation())) {
      if ((expected instanceof Outcome.Unknown || expected.equals(new Outcome.Ok<>(step.result())))
          && search(step.state(), rest)) {
        return true;
      }
    }
    return false;
  }

  private static boolean precedes(Operation first, Operation second) {
    return first.outcome() instanceof Outcome.Ok
        && (first.completed() < second.invoked()
            || (first.process() == second.process() && first.id() < second.id()));
  }
}
