package dev.faultline.maelstrom.workload;

import dev.faultline.check.Ending;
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

  public static Judgement pass(long evaluations) {
    return new Judgement(Verdict.PASS, evaluations, Optional.empty(), Optional.empty());
  }

  public static Judgement pass(long evaluations, String why) {
    return new Judgement(Verdict.PASS, evaluations, Optional.of(why), Optional.empty());
  }

  public static Judgement undecided(long evaluations, String why) {
    return new Judgement(Verdict.UNDECIDED, evaluations, Optional.of(why), Optional.empty());
  }

  /** Reports a violation, at the time when the last of its operations completed. */
  public static Judgement violation(
      String check,
      long evaluations,
      ViolationMessage message,
      List<Operation> operations,
      Ending ending) {
    return violation(check, evaluations, message, operations, ending, /* readsFinalState= */ false);
  }

  /**
   * Reports a violation that may need a recovery phase whatever the times of its operations.
   *
   * @param readsFinalState whether it follows from final operations, even if it cites none
   */
  public static Judgement violation(
      String check,
      long evaluations,
      ViolationMessage message,
      List<Operation> operations,
      Ending ending,
      boolean readsFinalState) {
    long time = operations.stream().mapToLong(Operation::completed).max().orElseThrow();
    // A reply at the end of the duration or later arrives only in a run with a recovery phase.
    boolean needsRecovery = readsFinalState || time >= ending.duration();
    return violation(
        evaluations,
        new Violation(
                check,
                message.text(),
                time,
                Violation.AT_THE_END,
                List.of(),
                Optional.empty(),
                needsRecovery,
                operations)
            .withMessage(message));
  }

  static Judgement violation(long evaluations, Violation violation) {
    return new Judgement(
        Verdict.VIOLATION, evaluations, Optional.of(violation.message()), Optional.of(violation));
  }
}
