package dev.faultline.reports.story;

import dev.faultline.check.Violation;
import java.util.Optional;

/** Finds the story that a run has to tell. */
public final class Storyteller {
  /** The check of a violation that is about code that never returned. */
  public static final String HANG = "hang";

  private Storyteller() {}

  /** Tells of the first violation, or of a run without one. */
  public static Story of(Account account) {
    Optional<Violation> violation = account.violation();
    if (violation.isEmpty()) {
      return new QuietRun(account).story();
    }
    Violation broken = violation.get();
    if (broken.stack().isPresent()) {
      return new ThrownException(account, broken).story();
    }
    if (!broken.operations().isEmpty()) {
      return new ContradictingOperations(account, broken).story();
    }
    if (!broken.evidence().isEmpty()) {
      return new ContradictingFacts(account, broken).story();
    }
    if (Overload.isShownBy(account, broken)) {
      return new Overload(account, broken).story();
    }
    return Standstill.isShownBy(account, broken)
        ? new Standstill(account, broken).story()
        : new BareMessage(account, broken).story();
  }
}
