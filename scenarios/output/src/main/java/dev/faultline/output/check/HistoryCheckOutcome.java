package dev.faultline.output.check;

import dev.faultline.check.Verdict;
import java.util.List;
import java.util.stream.Stream;

/** What became of one history. It does not hold the operations, so that many fit in memory. */
public sealed interface HistoryCheckOutcome
    permits CompletedHistoryCheck, HistoryCheckOutcome.Unreadable {
  HistorySource source();

  Verdict verdict();

  static List<CompletedHistoryCheck> completed(List<HistoryCheckOutcome> outcomes) {
    return outcomes.stream()
        .flatMap(
            each -> each instanceof CompletedHistoryCheck check ? Stream.of(check) : Stream.empty())
        .toList();
  }

  /** Returns the worst of some verdicts. */
  static Verdict worst(List<Verdict> verdicts) {
    return Stream.of(Verdict.VIOLATION, Verdict.UNDECIDED)
        .filter(verdicts::contains)
        .findFirst()
        .orElse(Verdict.PASS);
  }

  /**
   * A history that is missing, malformed or too large.
   *
   * @param message one line that begins with the path
   */
  record Unreadable(HistorySource source, String message) implements HistoryCheckOutcome {
    @Override
    public Verdict verdict() {
      return Verdict.UNDECIDED;
    }
  }
}
