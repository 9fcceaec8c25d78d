package dev.faultline.metrics;

import dev.faultline.history.ClassCounts;
import dev.faultline.history.Counted;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.history.OperationClass;
import dev.faultline.history.Outcome;
import dev.faultline.history.Tally;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts operations by {@link OperationClass} (succeeded, timed out, …), by outcome and by the
 * answer that their client got.
 */
final class OperationCounter {
  private final ClassCounts classes = new ClassCounts();
  private final SortedMap<String, Long> answers = new TreeMap<>();
  private long unknown;
  private long queued;
  private long clientBusy;
  private boolean anyAnswered;

  void add(LedgerEntry entry) {
    classes.add(entry);
    Operation operation = entry.operation();
    if (operation.outcome() instanceof Outcome.Ok<?> answer && entry.cutOffAfter().isEmpty()) {
      anyAnswered = true;
      if (answer.result() instanceof Counted counted) {
        answers.merge(counted.countedAs(), 1L, Long::sum);
      }
    } else if (!(operation.outcome() instanceof Outcome.Failed<?>)) {
      unknown++;
    } else if (operation.isClientBusy()) {
      clientBusy++;
    } else if (entry.cutOffAfter().isPresent()) {
      queued++;
    }
  }

  ClassCounts classes() {
    return classes;
  }

  Tally.Outcomes outcomes() {
    long ok = classes.of(OperationClass.SUCCEEDED) + classes.of(OperationClass.REFUSED);
    long waiting = clientBusy + queued;
    return new Tally.Outcomes(ok, classes.total() - ok - unknown - waiting, unknown, waiting);
  }

  SortedMap<String, Long> answers() {
    return Collections.unmodifiableSortedMap(answers);
  }

  long clientBusy() {
    return clientBusy;
  }

  boolean anyAnswered() {
    return anyAnswered;
  }
}
