package dev.faultline.check;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks a run's history against a consistency model, whose key is the name of the check. */
public record ConsistencyValidation(HistoryChecker checker, ConsistencyModel model)
    implements Validation {
  @Override
  public String name() {
    return model.key();
  }

  @Override
  public Judgement judge(Ending ending) {
    return judge(ending.history(), ending.end());
  }

  /** Checks the history of a run up to {@code end}, in virtual nanoseconds. */
  public Judgement judge(List<Operation> history, long end) {
    if (history.stream().noneMatch(operation -> operation.outcome() instanceof Outcome.Ok)) {
      return undecided(0, "no operation returned a result");
    }
    try {
      return judgement(checker.check(history, model), end);
    } catch (InvalidHistoryException invalid) {
      return undecided(
          history.size(),
          "cannot check operation " + invalid.operationId() + ": " + invalid.getMessage());
    }
  }

  private Judgement judgement(HistoryReport report, long end) {
    return switch (report.verdict()) {
      case PASS ->
          new Judgement(
              Verdict.PASS,
              report.operations(),
              allowedAnomalies(report),
              Optional.empty(),
              Optional.empty(),
              report.warnings());
      case UNDECIDED ->
          undecided(
              report.operations(), report.reason().orElse("the checker gave up without a verdict"));
      case VIOLATION -> {
        Violation violation = violation(report, end);
        yield new Judgement(
            Verdict.VIOLATION,
            report.operations(),
            Optional.of(violation.message()),
            Optional.of(violation));
      }
    };
  }

  private static Judgement undecided(long operations, String why) {
    return new Judgement(Verdict.UNDECIDED, operations, Optional.of(why), Optional.empty());
  }

  /** Reports the most severe finding, at the time when the last of its operations returned. */
  private Violation violation(HistoryReport report, long end) {
    Finding finding = report.findings().getFirst();
    String message = finding.title() + ": " + finding.summary();
    List<Operation> operations =
        finding.witnesses().stream().map(Finding.Witness::operation).toList();
    Optional<Operation> last =
        operations.stream()
            .max(
                Comparator.comparing((Operation each) -> each.outcome() instanceof Outcome.Ok)
                    .thenComparingLong(Operation::completed));
    return new Violation(
        name(),
        ViolationMessage.ofText(message),
        last.map(Operation::completed).orElse(end),
        Violation.AT_THE_END,
        List.of(),
        Optional.empty(),
        model == ConsistencyModel.EVENTUAL,
        operations,
        Optional.empty(),
        last.map(offender -> new Anomaly(message, offender, operations, Optional.of(report))));
  }

  private static Optional<String> allowedAnomalies(HistoryReport report) {
    return Optional.of(report.allowed())
        .filter(anomalies -> !anomalies.isEmpty())
        .map(anomalies ->
            anomalies.stream()
                .map(Finding::title)
                .collect(Collectors.joining(", ", "Seen and allowed: ", ".")));
  }
}
