package dev.faultline.sweep;

import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.execution.CompletedRun;
import dev.faultline.metrics.Gate;
import dev.faultline.scenario.Expectation;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Classifies a run of a sweep, telling missed thresholds from violated invariants. */
final class SweepRunClassifier {
  /** Listed as a failed check if busy clients skipped operations: partial load proves nothing. */
  static final String TOO_FEW_CLIENTS = "too few clients";

  static final String SATURATED = "saturated";

  private final CompletedRun run;
  private final String limit;
  private final long neverStarted;
  private final List<Violation> broken = new ArrayList<>();
  private final List<Violation> missed = new ArrayList<>();

  SweepRunClassifier(CompletedRun run) {
    this.run = run;
    this.neverStarted =
        toleratesUnstarted(run)
            ? 0
            : Math.min(run.result().clientBusy(), run.result().traffic().neverStarted());
    this.limit = run.result().readings().saturated().isPresent() ? SATURATED : TOO_FEW_CLIENTS;
    run.result()
        .violations()
        .forEach(each ->
            (run.scenario().hasGate(each.check()) || isCollapse(each) ? missed : broken).add(each));
  }

  /**
   * Returns whether a violation is an overload collapse, which a sweep counts as a missed
   * threshold. A stall does not count: a system that fails its probe requests without load may have
   * caused its own backlog.
   */
  private static boolean isCollapse(Violation violation) {
    return violation.isOfOverload() && violation.standstill().isEmpty();
  }

  /** Returns whether the run passed a gate that counted unstarted operations against it. */
  private static boolean toleratesUnstarted(CompletedRun run) {
    return run.result().verdict() == Verdict.PASS
        && run.scenario().thresholds().stream()
            .anyMatch(check -> check instanceof Gate gate && gate.countsUnstarted());
  }

  CheckStatus standing() {
    return switch (run.result().verdict()) {
      case PASS -> neverStarted == 0 ? CheckStatus.HOLD : CheckStatus.MISSED;
      case UNDECIDED -> CheckStatus.UNDECIDED;
      case VIOLATION -> broken.isEmpty() ? CheckStatus.MISSED : CheckStatus.BROKEN;
    };
  }

  boolean isExpected() {
    return switch (standing()) {
      case HOLD, MISSED -> true;
      case UNDECIDED -> run.asExpected();
      case BROKEN ->
          run.scenario().expect() instanceof Expectation.Broken expected
              && broken.stream().map(Violation::check).anyMatch(expected::covers);
    };
  }

  List<String> failed() {
    Stream<String> clients = neverStarted == 0 ? Stream.empty() : Stream.of(limit);
    return Stream.concat(violations().map(Violation::check).distinct(), clients).toList();
  }

  String why() {
    Stream<String> undecided =
        run.result().checks().stream()
            .filter(check -> check.verdict() == Verdict.UNDECIDED)
            .map(check -> check.name() + ": " + check.why().orElse("undecided"));
    return violations()
        .map(each -> each.check() + ": " + each.message())
        .findFirst()
        .or(() -> Stream.concat(run.result().undecided().stream(), undecided).findFirst())
        .orElse(
            neverStarted == 0
                ? ""
                : limit + ": " + NumberFormats.count(neverStarted, "operation") + " never started");
  }

  private Stream<Violation> violations() {
    return Stream.concat(broken.stream(), missed.stream());
  }
}
