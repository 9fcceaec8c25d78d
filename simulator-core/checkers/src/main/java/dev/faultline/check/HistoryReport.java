package dev.faultline.check;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The result of checking a history against one consistency model.
 *
 * @param operations how many operations were checked: those that may have had an effect
 * @param reason why the verdict is undecided
 * @param anomalyTypes the sorted names of the findings. As in Elle, it also has {@code
 *     empty-transaction-graph} if no transaction depends on another
 * @param findings one example of each anomaly that the model forbids, the most severe first
 * @param allowed one example of each anomaly that was found and that the model allows
 * @param ruledOut the weakest models that the history is known to violate
 * @param warnings what limits the verdict, a sentence each
 */
@API(status = API.Status.STABLE)
public record HistoryReport(
    ConsistencyModel model,
    Verdict verdict,
    long operations,
    Optional<String> reason,
    List<String> anomalyTypes,
    List<Finding> findings,
    List<Finding> allowed,
    List<ConsistencyModel> ruledOut,
    List<String> warnings) {
  public HistoryReport {
    anomalyTypes = List.copyOf(anomalyTypes);
    findings = List.copyOf(findings);
    allowed = List.copyOf(allowed);
    ruledOut = List.copyOf(ruledOut);
    warnings = List.copyOf(warnings);
  }

  /** Reports a violation of the model, or a pass if there are no findings. */
  public static HistoryReport of(ConsistencyModel model, long operations, List<Finding> findings) {
    return new HistoryReport(
        model,
        findings.isEmpty() ? Verdict.PASS : Verdict.VIOLATION,
        operations,
        Optional.empty(),
        findings.stream().map(Finding::type).sorted().toList(),
        findings,
        List.of(),
        findings.isEmpty() ? List.of() : List.of(model),
        List.of());
  }

  /** Reports that the checker could not decide. */
  public static HistoryReport undecided(ConsistencyModel model, long operations, String reason) {
    return new HistoryReport(
        model,
        Verdict.UNDECIDED,
        operations,
        Optional.of(reason),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of());
  }

  /** Returns a copy with one more warning. */
  public HistoryReport withWarning(String warning) {
    List<String> all = Stream.concat(warnings.stream(), Stream.of(warning)).toList();
    return new HistoryReport(
        model, verdict, operations, reason, anomalyTypes, findings, allowed, ruledOut, all);
  }
}
