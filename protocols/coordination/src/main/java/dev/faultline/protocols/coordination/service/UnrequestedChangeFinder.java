package dev.faultline.protocols.coordination.service;

import dev.faultline.check.Finding;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.coordination.CoordinationFact.EntryCreated;
import dev.faultline.protocols.coordination.CoordinationFact.EntryDeleted;
import dev.faultline.protocols.coordination.CoordinationFact.SessionEnded;
import dev.faultline.protocols.coordination.CoordinationFact.Step;
import dev.faultline.protocols.coordination.EntryPath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds a change that no operation accounts for, such as the second execution of a retry. */
final class UnrequestedChangeFinder {
  private UnrequestedChangeFinder() {}

  static Optional<Finding> find(List<AppliedTreeChange> changes, List<Operation> history) {
    Map<RequestedTreeChange, Integer> unused = new HashMap<>();
    Deque<Operation> future =
        history.stream()
            .filter(each -> each.succeeded() || each.outcome() instanceof Outcome.Unknown)
            .sorted(Comparator.comparingLong(Operation::invoked))
            .collect(Collectors.toCollection(ArrayDeque::new));
    for (AppliedTreeChange change : needingRequest(changes)) {
      while (!future.isEmpty() && future.element().invoked() <= change.time()) {
        RequestedTreeChange.of(future.remove())
            .ifPresent(request -> unused.merge(request, 1, Integer::sum));
      }
      Step step = change.step();
      List<RequestedTreeChange> causes = RequestedTreeChange.causesOf(step);
      Optional<RequestedTreeChange> cause =
          causes.stream().filter(request -> unused.getOrDefault(request, 0) > 0).findFirst();
      if (cause.isEmpty()) {
        return Optional.of(DataTreeAnomalyDescriber.unrequested(step));
      }
      unused.merge(cause.get(), -1, Integer::sum);
    }
    return Optional.empty();
  }

  /** Omits the entries of recipes, missing ancestors, and the entries of an expiring session. */
  private static List<AppliedTreeChange> needingRequest(List<AppliedTreeChange> changes) {
    List<AppliedTreeChange> needing = new ArrayList<>();
    Step next = null;
    for (AppliedTreeChange change : changes.reversed()) {
      Step step = change.step();
      if (step instanceof EntryDeleted deleted
          && next instanceof SessionEnded ended
          && deleted.owner() == ended.session()) {
        continue;
      }
      boolean isAncestor =
          step instanceof EntryCreated created
              && next instanceof EntryCreated child
              && child.path().parent().equals(created.path());
      if (!isAncestor
          && change.path().filter(path -> !path.isBelow(EntryPath.RECIPES)).isPresent()) {
        needing.add(change);
      }
      next = step;
    }
    return needing.reversed();
  }
}
