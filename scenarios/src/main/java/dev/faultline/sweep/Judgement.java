package dev.faultline.sweep;

import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.execution.CompletedRun;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Expectation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Tells a run that missed a threshold from one that broke a rule. */
final class Judgement {
  private final CompletedRun run;
  private final List<Violation> broken = new ArrayList<>();
  private final List<Violation> missed = new ArrayList<>();

  Judgement(CompletedRun run) {
    this.run = run;
    run.result().violations().forEach(each -> (isOfThreshold(each) ? missed : broken).add(each));
  }

  private boolean isOfThreshold(Violation violation) {
    return run.scenario().checks().stream()
        .anyMatch(check ->
            check instanceof Check.Limit limit
                && limit.threshold().name().equals(violation.check()));
  }

  Standing standing() {
    return switch (run.result().verdict()) {
      case PASS -> Standing.HOLD;
      case UNDECIDED -> Standing.UNDECIDED;
      case VIOLATION -> broken.isEmpty() ? Standing.MISSED : Standing.BROKEN;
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
    return violations().map(Violation::check).distinct().toList();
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
        .orElse("");
  }

  private Stream<Violation> violations() {
    return Stream.concat(broken.stream(), missed.stream());
  }
}
