package dev.faultline.execution;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.LeaderSpan;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds leadership that keeps changing, as opposed to one failover for each fault. */
final class LeaderChurnFinder {
  private static final int MIN_CHANGES = 5;

  private LeaderChurnFinder() {}

  static Optional<Diagnostic> find(CompletedRun run) {
    List<List<LeaderSpan>> periods = churn(run.result().leaders(), run.result().faults());
    if (periods.isEmpty()) {
      return Optional.empty();
    }
    List<LeaderSpan> changes = periods.stream().flatMap(List::stream).toList();
    String leaders =
        changes.stream()
            .map(LeaderSpan::node)
            .distinct()
            .sorted()
            .map(NodeId::name)
            .collect(joining(", "));
    return Optional.of(
        CommonDiagnostics.LEADER_CHURN.of(
            "leadership kept changing: "
                + NumberFormats.count(changes.size(), "time")
                + (periods.size() == 1 ? " at " : " in " + periods.size() + " periods within ")
                + NumberFormats.stretch(changes.getFirst().from(), changes.getLast().from())
                + ", among "
                + run.names().in(leaders)));
  }

  /** Returns the changes of each period that has many, and in which no fault began or ended. */
  static List<List<LeaderSpan>> churn(List<LeaderSpan> spans, List<FaultSpan> faults) {
    NavigableSet<Long> boundaries = new TreeSet<>(List.of(0L));
    faults.stream()
        .filter(fault -> fault.skipped().isEmpty())
        .forEach(fault -> boundaries.addAll(List.of(fault.from(), fault.to())));
    return changes(spans).stream()
        .collect(
            groupingBy(
                span -> boundaries.headSet(span.from(), true).last(), TreeMap::new, toList()))
        .values()
        .stream()
        .filter(changes -> changes.size() >= MIN_CHANGES)
        .toList();
  }

  private static List<LeaderSpan> changes(List<LeaderSpan> spans) {
    List<LeaderSpan> changes = new ArrayList<>();
    int outOfOrder = 0;
    int newest = 0;
    for (int i = 1; i < spans.size(); i++) {
      LeaderSpan span = spans.get(i);
      LeaderSpan leader = spans.get(newest);
      if (span.term() <= leader.term()) {
        outOfOrder++;
      }
      // Two ballots can have the same round. A late win of an older term replaces nobody.
      if (span.term() >= leader.term()) {
        newest = i;
        if (!span.node().equals(leader.node())) {
          changes.add(span);
        }
      }
    }
    // Leaders of different groups or keys do not replace each other, and many repeat a term.
    // LeaderTracker discards such spans only in a run that has many.
    return outOfOrder * 3 < spans.size() ? changes : List.of();
  }
}
