package dev.faultline.consistency;

import dev.faultline.check.Finding;
import dev.faultline.check.Finding.Relation;
import dev.faultline.consistency.SequentialOrderPrefix.Task;
import dev.faultline.consistency.SequentialOrderPrefix.Use;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Shrinks the proof of a {@link SequentialOrderSearch} to a few operations, and explains it. */
final class SequentialOrderFailureExplainer {
  private static final long SHRINKING_STEPS = 2_000_000;

  private SequentialOrderFailureExplainer() {}

  static Finding explain(ReadsFromRelation readsFrom, SequentialOrderConstraint.Nogood proof) {
    SequentialOrderConstraint.Nogood small = shrink(readsFrom, proof);
    AnomalyEvidenceBuilder finding = new AnomalyEvidenceBuilder(readsFrom.history.specification);
    List<HistoryEvent> events = events(small);
    events.forEach(finding::label);
    List<SequentialOrderConstraint> waits = waits(small);
    waits.forEach(wait -> addDependency(wait, finding));
    boolean hasCases = waits.stream().anyMatch(SequentialOrderConstraint.Learned.class::isInstance);
    return finding.build(
        AnomalyType.NO_SEQUENTIAL_ORDER,
        1,
        "No order of "
            + finding.label(events.getFirst())
            + " to "
            + finding.label(events.getLast())
            + " keeps the order of each session and explains their results: their dependencies form a cycle"
            + (hasCases ? ", whichever way the writes are ordered" : ""));
  }

  private static SequentialOrderConstraint.Nogood shrink(
      ReadsFromRelation readsFrom, SequentialOrderConstraint.Nogood proof) {
    ConsistencySearchBudget budget = new ConsistencySearchBudget("shrinking", SHRINKING_STEPS);
    SequentialOrderConstraint.Nogood smallest = proof;
    try {
      for (HistoryEvent candidate : events(proof)) {
        List<HistoryEvent> rest = new ArrayList<>(events(smallest));
        budget.spend(rest.size());
        if (rest.remove(candidate)) {
          smallest =
              new SequentialOrderSearch(new SequentialOrderPrefix(readsFrom, rest), null, budget)
                  .run()
                  .orElse(smallest);
        }
      }
      return smallest;
    } catch (ConsistencySearchBudget.ExhaustedException e) {
      return smallest;
    }
  }

  /** Returns the waits of a deadlock, and of all those that it rests on. */
  private static List<SequentialOrderConstraint> waits(SequentialOrderConstraint.Nogood proof) {
    List<SequentialOrderConstraint> waits = new ArrayList<>(proof.deadlock.reversed());
    Set<SequentialOrderConstraint.Nogood> seen = new HashSet<>();
    for (int i = 0; i < waits.size(); i++) {
      if (waits.get(i) instanceof SequentialOrderConstraint.Learned learned
          && seen.add(learned.nogood())) {
        waits.addAll(learned.nogood().deadlock.reversed());
      }
    }
    return waits;
  }

  /** Returns the events that a proof involves, in the order of invocation. */
  static List<HistoryEvent> events(SequentialOrderConstraint.Nogood proof) {
    Set<HistoryEvent> events = new TreeSet<>(Comparator.comparingInt(HistoryEvent::index));
    for (SequentialOrderConstraint wait : waits(proof)) {
      wait.targets().forEach(task -> events.add(task.event));
      if (wait instanceof SequentialOrderConstraint.Source source) {
        events.add(source.use().evidence().event());
      } else if (wait instanceof SequentialOrderConstraint.Reader reader) {
        events.add(reader.use().evidence().event());
        Optional.ofNullable(reader.use().version().writer)
            .ifPresent(task -> events.add(task.event));
      }
    }
    return List.copyOf(events);
  }

  private static void addDependency(
      SequentialOrderConstraint wait, AnomalyEvidenceBuilder finding) {
    if (wait instanceof SequentialOrderConstraint.Session(Task task, Task earlier)) {
      finding.session(earlier.event, task.event);
    } else if (wait instanceof SequentialOrderConstraint.Source(Use use, Task writer)) {
      addSource(use, writer, finding);
    } else if (wait instanceof SequentialOrderConstraint.Reader reader) {
      addAntiDependency(reader, finding);
    }
  }

  private static void addSource(Use use, Task writer, AnomalyEvidenceBuilder finding) {
    if (isRead(use)) {
      finding.readFrom(writer.event, use.task().event, use.evidence().key());
    } else {
      finding.appended(writer.event, use.task().event, use.evidence());
    }
  }

  private static void addAntiDependency(
      SequentialOrderConstraint.Reader wait, AnomalyEvidenceBuilder finding) {
    Use use = wait.use();
    Task writer = use.version().writer;
    KeyHistory key = use.evidence().key();
    if (!isRead(use)) {
      finding.readFrom(use.task().event, use.evidence().event(), key);
    }
    if (writer == null) {
      finding.missed(use.task().event, wait.task().event, key);
      return;
    }
    String source = finding.label(writer.event);
    finding.add(
        use.task().event,
        wait.task().event,
        Relation.RW,
        key,
        (first, second) ->
            first
                + (isRead(use) ? " read" : " appended to")
                + " what "
                + source
                + " wrote to "
                + key
                + ", which "
                + second
                + (wait.premises().isEmpty()
                    ? " changed later"
                    : " changes if it follows " + source));
    addSource(use, writer, finding);
  }

  private static boolean isRead(Use use) {
    return use.evidence().event().index() == use.task().event.index();
  }
}
