package dev.faultline.reports.story;

import dev.faultline.check.Violation;
import java.util.Optional;

/** Builds the {@link Story} that explains a run. */
public final class Storyteller {
  /** The check name that a violation has if a handler never returned. */
  public static final String HANG = "hang";

  private Storyteller() {}

  /** Explains the first violation, or summarizes a run without one. */
  public static Story of(Account account) {
    Optional<Violation> violation = account.violation();
    if (violation.isEmpty()) {
      return new NoViolationStory(account).story();
    }
    Violation broken = violation.get();
    if (broken.stack().isPresent()) {
      return new ExceptionStory(account, broken).story();
    }
    if (!broken.operations().isEmpty()) {
      return new OperationConflictStory(account, broken).story();
    }
    if (!broken.evidence().isEmpty()) {
      return new FactConflictStory(account, broken).story();
    }
    if (OverloadStory.appliesTo(account, broken)) {
      return new OverloadStory(account, broken).story();
    }
    return StallStory.appliesTo(account, broken)
        ? new StallStory(account, broken).story()
        : new ErrorTextOnlyStory(account, broken).story();
  }
}
