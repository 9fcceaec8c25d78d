package dev.faultline.cli.check;

import dev.faultline.check.Verdict;
import java.util.List;
import java.util.stream.Stream;

/** What became of one history. It does not hold the operations, so that many fit in memory. */
public sealed interface CheckOutcome permits CompletedCheck, CheckOutcome.Unreadable {
  HistorySource source();

  Verdict verdict();

  static List<CompletedCheck> completed(List<CheckOutcome> outcomes) {
    return outcomes.stream()
        .flatMap(each -> each instanceof CompletedCheck check ? Stream.of(check) : Stream.empty())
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
  record Unreadable(HistorySource source, String message) implements CheckOutcome {
    @Override
    public Verdict verdict() {
      return Verdict.UNDECIDED;
    }
  }
}
