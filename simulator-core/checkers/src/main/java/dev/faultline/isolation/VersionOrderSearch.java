package dev.faultline.isolation;

import static java.util.Objects.requireNonNull;

import dev.faultline.graph.Digraph;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a total version order that leaves the dependency graph without a forbidden cycle.
 * The problem is NP-complete (Papadimitriou, JACM 1979), but recorded histories are mostly easy.
 *
 * <p>The search executes a {@link TransactionSchedule}. Where a write overwrites a version too
 * early, it decides the order of the two, repairs the schedule and resumes at the first change. If
 * neither order is possible, it reverses the latest decision that is to blame and keeps the
 * unrelated ones (Ginsberg, "Dynamic Backtracking", JAIR 1993).
 */
final class VersionOrderSearch {
  private static final long MAX_EDGES = 2_000_000;
  private static final long MAX_EDGES_PER_TRANSACTION = 10;

  private final TransactionSchedule schedule;
  private final long maxEdges;
  private final List<List<KeyVersion>> writes;
  private final Map<Pair, VersionOrderConstraint> orderings = new HashMap<>();

  /** The version of each key at the current position, by key id. */
  private final KeyVersion[] current;

  private final Deque<Undo> undoLog = new ArrayDeque<>();
  private int position;
  private long steps;

  private record Pair(KeyVersion earlier, KeyVersion later) {}

  private record Undo(int position, KeyVersion overwritten) {}

  sealed interface Result {}

  record Found() implements Result {}

  record LimitReached(String limit) implements Result {}

  /** No version order exists: the orderings close a cycle, and none of them can be reversed. */
  record Impossible(List<VersionOrderConstraint> orderings) implements Result {}

  VersionOrderSearch(IndexedHistory history, TransactionSchedule schedule) {
    this.schedule = schedule;
    maxEdges = MAX_EDGES + MAX_EDGES_PER_TRANSACTION * history.size();
    current = history.keys().stream().map(key -> key.initial).toArray(KeyVersion[]::new);
    writes =
        Stream.<List<KeyVersion>>generate(() -> new ArrayList<>(0)).limit(history.size()).toList();
    for (KeyVersion version : history.versions()) {
      if (version.overwrittenBy == null && history.isCommitted(version.writer)) {
        writes.get(version.writer).add(version);
      }
    }
  }

  Result run(long maxSteps) {
    for (VersionOrderConstraint broken = execute(); broken != null; broken = execute()) {
      if (steps + schedule.steps() > maxSteps) {
        return new LimitReached(maxSteps + " steps");
      }
      if (schedule.addedEdges() > maxEdges) {
        return new LimitReached(maxEdges + " edges");
      }
      Optional<Impossible> refutation = resolve(broken);
      if (refutation.isPresent()) {
        return refutation.get();
      }
    }
    return new Found();
  }

  /** Executes the schedule up to the first write that comes too early, or to its end. */
  private @Nullable VersionOrderConstraint execute() {
    while (!undoLog.isEmpty() && undoLog.getLast().position >= position) {
      KeyVersion overwritten = undoLog.removeLast().overwritten;
      current[overwritten.key.id] = overwritten;
    }
    for (; position < schedule.length(); position++) {
      int committer = schedule.committerAt(position);
      for (KeyVersion version :
          committer == Digraph.NONE ? List.<KeyVersion>of() : writes.get(committer)) {
        KeyVersion previous = current[version.key.id];
        steps += 1L + previous.readers.size();
        if (!previous.isInitial() && !schedule.respects(previous, version)) {
          return ordering(previous, version);
        }
        undoLog.addLast(new Undo(position, previous));
        current[version.key.id] = version;
      }
    }
    return null;
  }

  /** Assumes an ordering or its opposite. */
  private Optional<Impossible> resolve(VersionOrderConstraint ordering) {
    Optional<List<VersionOrderConstraint>> againstOpposite = schedule.conflict(opposite(ordering));
    if (againstOpposite.isPresent()) {
      return derive(ordering, decisions(againstOpposite.get()));
    }
    Optional<List<VersionOrderConstraint>> against = schedule.conflict(ordering);
    if (against.isPresent()) {
      assume(opposite(ordering), decisions(against.get()));
    } else {
      ordering.sequence = steps;
      assume(ordering, Set.of(ordering));
    }
    return Optional.empty();
  }

  /** Assumes an ordering that follows from some decisions, and backtracks if it closes a cycle. */
  private Optional<Impossible> derive(
      VersionOrderConstraint consequence, Set<VersionOrderConstraint> decisions) {
    VersionOrderConstraint ordering = consequence;
    for (var cycle = schedule.conflict(ordering);
        cycle.isPresent();
        cycle = schedule.conflict(ordering)) {
      decisions.addAll(decisions(cycle.get()));
      if (decisions.isEmpty()) {
        return Optional.of(
            new Impossible(Stream.concat(Stream.of(ordering), cycle.get().stream()).toList()));
      }
      VersionOrderConstraint culprit =
          Collections.max(decisions, Comparator.comparingLong(decision -> decision.sequence));
      retract(culprit);
      decisions.remove(culprit);
      ordering = opposite(culprit);
    }
    assume(ordering, decisions);
    return Optional.empty();
  }

  private void assume(VersionOrderConstraint ordering, Set<VersionOrderConstraint> decisions) {
    position = Math.min(position, schedule.accommodate(ordering));
    ordering.decisions = decisions.isEmpty() ? Set.of() : decisions;
    decisions.forEach(decision -> decision.consequences.add(ordering));
  }

  private static void retract(VersionOrderConstraint decision) {
    for (VersionOrderConstraint consequence : decision.consequences) {
      if (consequence.decisions != null && consequence.decisions.contains(decision)) {
        consequence.decisions = null;
      }
    }
    decision.consequences.clear();
  }

  private Set<VersionOrderConstraint> decisions(List<VersionOrderConstraint> assumed) {
    Set<VersionOrderConstraint> all = new LinkedHashSet<>();
    for (VersionOrderConstraint ordering : assumed) {
      all.addAll(requireNonNull(ordering.decisions));
      steps += all.size();
    }
    return all;
  }

  private VersionOrderConstraint opposite(VersionOrderConstraint ordering) {
    return ordering(ordering.later, ordering.earlier);
  }

  private VersionOrderConstraint ordering(KeyVersion earlier, KeyVersion later) {
    return orderings.computeIfAbsent(
        new Pair(earlier, later), pair -> new VersionOrderConstraint(earlier, later));
  }
}
