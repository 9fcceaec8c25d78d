package dev.faultline.maelstrom.workload;

import dev.faultline.check.Validation.Judgement;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.check.ViolationMessage;
import dev.faultline.history.Operation;
import java.util.List;
import java.util.Optional;

/** Creates the results of checks that read a history. */
public final class Judgements {
  private Judgements() {}

  public static Judgement pass(long evaluations, String why) {
    return new Judgement(Verdict.PASS, evaluations, Optional.of(why), Optional.empty());
  }

  public static Judgement undecided(long evaluations, String why) {
    return new Judgement(Verdict.UNDECIDED, evaluations, Optional.of(why), Optional.empty());
  }

  /**
   * Reports a violation, at the time when the last listed operation completed.
   *
   * @param needsRecovery whether one of them is a final operation
   */
  public static Judgement violation(
      String check,
      long evaluations,
      ViolationMessage message,
      List<Operation> operations,
      boolean needsRecovery) {
    long time = operations.getLast().completed();
    Violation violation =
        new Violation(
                check,
                message.text(),
                time,
                Violation.AT_THE_END,
                List.of(),
                Optional.empty(),
                needsRecovery,
                operations)
            .withMessage(message);
    return new Judgement(
        Verdict.VIOLATION, evaluations, Optional.of(message.text()), Optional.of(violation));
  }
}
