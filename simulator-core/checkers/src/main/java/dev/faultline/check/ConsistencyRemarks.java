package dev.faultline.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What the check of a consistency model says about its pass. A {@link CheckResult} has both parts
 * in one text, because that stable record cannot grow; only this class writes and splits it.
 *
 * @param allowed a sentence on the anomalies that occurred and that the model allows
 * @param warnings the sentences on what limits the verdict
 */
public record ConsistencyRemarks(Optional<String> allowed, Optional<String> warnings) {
  private static final String ALLOWED = "Seen and allowed: ";

  /** Returns the text for the result of a check that passed. */
  static Optional<String> text(HistoryReport report) {
    List<String> remarks = new ArrayList<>(report.warnings());
    if (!report.allowed().isEmpty()) {
      remarks.addFirst(
          report.allowed().stream()
              .map(Finding::title)
              .collect(Collectors.joining(", ", ALLOWED, ".")));
    }
    return remarks.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", remarks));
  }

  /** Returns the remarks; none for another kind of check, or another verdict. */
  public static ConsistencyRemarks of(CheckResult check) {
    boolean held =
        check.verdict() == Verdict.PASS && ConsistencyModel.named(check.name()).isPresent();
    String text = held ? check.why().orElse("") : "";
    int split = text.startsWith(ALLOWED) ? (text + " ").indexOf(". ") + 1 : 0;
    return new ConsistencyRemarks(part(text.substring(0, split)), part(text.substring(split)));
  }

  private static Optional<String> part(String text) {
    return text.isBlank() ? Optional.empty() : Optional.of(text.strip());
  }
}
