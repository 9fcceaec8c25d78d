package dev.faultline.metrics;

import dev.faultline.history.Counted;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.history.Tally;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts how the operations of a fault phase end, and what clients are told. */
final class OutcomeCounter {
  private final long until;
  private final SortedMap<String, Long> answers = new TreeMap<>();
  private long ok;
  private long failed;
  private long unknown;
  private long clientBusy;

  /** For the operations that are due before a moment, virtual nanoseconds. */
  OutcomeCounter(long until) {
    this.until = until;
  }

  void add(Operation operation) {
    if (operation.intended() >= until) {
      return;
    }
    if (operation.outcome() instanceof Outcome.Ok<?> success) {
      ok++;
      if (success.result() instanceof Counted answer && operation.completed() <= until) {
        answers.merge(answer.countedAs(), 1L, Long::sum);
      }
    } else if (operation.outcome() instanceof Outcome.Unknown<?>) {
      unknown++;
    } else if (operation.isClientBusy()) {
      clientBusy++;
    } else {
      failed++;
    }
  }

  Tally.Outcomes outcomes() {
    return new Tally.Outcomes(ok, failed, unknown, clientBusy);
  }

  SortedMap<String, Long> answers() {
    return answers;
  }
}
