package dev.faultline.consistency;

import dev.faultline.check.Finding;
import dev.faultline.consistency.CounterHistory.Reading;
import dev.faultline.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds reads of values that no effective write produced. Every model forbids them. */
final class InvalidReadFinder {
  private InvalidReadFinder() {}

  static Optional<Finding> find(ReadsFromRelation readsFrom) {
    ReadWriteHistory history = readsFrom.history;
    return readsFrom.unresolved().stream()
        .filter(read -> read.candidates().isImpossible())
        .findFirst()
        .map(read -> explain(history, read))
        .or(() -> impossibleCount(history));
  }

  private static Finding explain(ReadWriteHistory history, ReadAccess read) {
    AnomalyEvidenceBuilder finding = new AnomalyEvidenceBuilder(history.specification);
    Optional<HistoryEvent> failed = failedSource(history, read);
    if (failed.isEmpty()) {
      return finding.build(
          AnomalyType.GARBAGE_READ,
          1,
          finding.phrase(read.event())
              + (read.event().isOk() ? "" : " and took effect")
              + ", but no order of the writes to "
              + read.key()
              + " explains the value that it found");
    }
    finding.readFrom(failed.get(), read.event(), read.key());
    return finding.build(
        AnomalyType.ABORTED_READ,
        1,
        finding.phrase(read.event())
            + ", which reflects "
            + finding.label(failed.get())
            + ", a write that was reported as having no effect");
  }

  /** Traces the value again, as if failed writes and unmatched compare-and-sets had succeeded. */
  private static Optional<HistoryEvent> failedSource(ReadWriteHistory history, ReadAccess read) {
    List<WriteAccess> updates = new ArrayList<>(read.key().updates);
    List<Operation> failed = new ArrayList<>(history.sessions.failed());
    history.mismatches.forEach(mismatch -> failed.add(mismatch.event().operation()));
    for (Operation operation : failed) {
      for (Access access : history.specification.accesses(operation, Optional.empty())) {
        if (access.key().equals(read.key().name)) {
          updates.add(
              new WriteAccess(
                  -1 - updates.size(), new HistoryEvent(-1, -1, operation), read.key(), access));
        }
      }
    }
    return new WritesByValueIndex(read.key().initial, updates)
        .trace(read.access()).all().stream()
            .flatMap(sources -> sources.all().stream())
            .filter(update -> update.id() < 0)
            .map(WriteAccess::event)
            .findFirst();
  }

  private static Optional<Finding> impossibleCount(ReadWriteHistory history) {
    for (CounterHistory counter : history.counters) {
      SubsetSums sums = counter.sums(event -> true);
      for (Reading read : counter.reads) {
        if (!sums.contains(read.value())) {
          AnomalyEvidenceBuilder finding = new AnomalyEvidenceBuilder(history.specification);
          return Optional.of(
              finding.build(
                  AnomalyType.GARBAGE_READ,
                  1,
                  finding.phrase(read.event())
                      + ", but the increments that did not fail add "
                      + sums.describeWithout(read.value())));
        }
      }
    }
    return Optional.empty();
  }
}
