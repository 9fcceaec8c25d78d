package dev.faultline.histories;

import dev.faultline.check.HistoryReport;
import dev.faultline.check.Verdict;
import dev.faultline.history.Operation;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * An order of the events that a field states, and that contradicts the order of the file. Clocks
 * jitter in real tests, so it matters only if it changes the verdict.
 *
 * @param line where the contradiction first shows
 * @param operations the history in that order; empty if the field gives none
 */
record ConflictingOrder(String field, long line, Optional<List<Operation>> operations) {
  /** Returns the report for the order of the file if this order confirms it, or else undecided. */
  HistoryReport confirm(HistoryReport byLines, Function<List<Operation>, HistoryReport> checker) {
    if (byLines.verdict() == Verdict.UNDECIDED) {
      return byLines;
    }
    Optional<Verdict> other = operations.map(checker).map(HistoryReport::verdict);
    if (other.equals(Optional.of(byLines.verdict()))) {
      return byLines;
    }
    String choice =
        other
            .map(verdict ->
                ", and the verdict depends on which counts: --order lines gives '"
                    + word(byLines.verdict())
                    + "', and --order "
                    + field
                    + " gives '"
                    + word(verdict)
                    + "'")
            .orElse(", and gives no valid order of its own; correct it, or use --order lines");
    return HistoryReport.undecided(
        byLines.model(),
        byLines.operations(),
        "the field '" + field + "' contradicts the order of the file on line " + line + choice);
  }

  private static String word(Verdict verdict) {
    return verdict.name().toLowerCase(Locale.ROOT);
  }
}
