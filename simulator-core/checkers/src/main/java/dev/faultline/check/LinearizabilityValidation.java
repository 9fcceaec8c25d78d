package dev.faultline.check;

import dev.faultline.check.Linearizability.Counterexample;
import dev.faultline.check.Linearizability.Report;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.List;
import java.util.Optional;

/** Checks a run's history for linearizability; undecided at a search limit or without results. */
public final class LinearizabilityValidation implements Validation {
  /** The name that verdicts and {@code expect} use. */
  public static final String NAME = "linearizable";

  private final Linearizability<?, ?, ?> checker;

  public LinearizabilityValidation(Model<?, ?, ?> model) {
    this(new Linearizability<>(model));
  }

  public LinearizabilityValidation(Linearizability<?, ?, ?> checker) {
    this.checker = checker;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Judgement judge(Ending ending) {
    return judge(ending.history());
  }

  /** Checks the history of a run. */
  public Judgement judge(List<Operation> history) {
    if (history.stream().noneMatch(LinearizabilityValidation::returned)) {
      return new Judgement(
          Verdict.UNDECIDED, 0, Optional.of("no operation returned a result"), Optional.empty());
    }
    Report report = checker.check(history);
    return new Judgement(
        report.verdict(),
        report.operations(),
        why(report, history),
        report.counterexample().map(LinearizabilityValidation::violation));
  }

  private static boolean returned(Operation operation) {
    return operation.outcome() instanceof Outcome.Ok;
  }

  private static Optional<String> why(Report report, List<Operation> history) {
    return switch (report.verdict()) {
      case PASS -> Optional.empty();
      case VIOLATION -> report.counterexample().map(Counterexample::message);
      case UNDECIDED ->
          Optional.of(
              "gave up after trying "
                  + report.steps()
                  + " steps on "
                  + report.operations()
                  + " operations, at its limit of steps or memory; "
                  + advice(history));
    };
  }

  /** Advises lowering first the concurrency, in which the search is exponential, then the load. */
  private static String advice(List<Operation> history) {
    long unknown =
        history.stream().filter(each -> each.outcome() instanceof Outcome.Unknown).count();
    return "up to "
        + maxConcurrency(history.stream().filter(LinearizabilityValidation::returned).toList())
        + " that succeeded were open at once"
        + (unknown == 0 ? "" : ", and " + unknown + " had an unknown outcome")
        + ". Lower workload.clients or workload.open, or else workload.rate or duration"
        + "; where a campaign draws them, lower fuzz.clients, or else fuzz.rate or fuzz.duration";
  }

  private static int maxConcurrency(List<Operation> operations) {
    long[] starts = operations.stream().mapToLong(Operation::invoked).sorted().toArray();
    long[] ends = operations.stream().mapToLong(Operation::completed).sorted().toArray();
    int most = 0;
    int ended = 0;
    for (int i = 0; i < starts.length; i++) {
      while (ended < i && ends[ended] <= starts[i]) {
        ended++;
      }
      most = Math.max(most, i + 1 - ended);
    }
    return most;
  }

  private static Violation violation(Counterexample counterexample) {
    return new Violation(
        NAME,
        ViolationMessage.ofText(counterexample.message()),
        counterexample.time(),
        Violation.AT_THE_END,
        List.of(),
        Optional.empty(),
        false,
        counterexample.culprits(),
        Optional.empty(),
        counterexample.anomaly());
  }
}
