package dev.faultline.consistency;

import dev.faultline.check.Finding;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The verdict on one model.
 *
 * @param finding of a violation
 * @param reason why it is undecided
 */
record Decision(Optional<Finding> finding, Optional<String> reason, List<String> warnings) {
  static Decision passed() {
    return new Decision(Optional.empty(), Optional.empty(), List.of());
  }

  static Decision violation(Finding finding) {
    return new Decision(Optional.of(finding), Optional.empty(), List.of());
  }

  static Decision undecided(String reason) {
    return new Decision(Optional.empty(), Optional.of(reason), List.of());
  }

  /** Runs a check, which is undecided if it reaches a limit. */
  static Decision bounded(Supplier<Decision> check) {
    try {
      return check.get();
    } catch (Budget.ExhaustedException e) {
      return undecided(String.valueOf(e.getMessage()));
    }
  }

  boolean isViolation() {
    return finding.isPresent();
  }

  boolean isUndecided() {
    return reason.isPresent();
  }

  boolean isPass() {
    return !isViolation() && !isUndecided();
  }

  /** Returns the worse of two decisions that must both pass. */
  Decision and(Supplier<Decision> next) {
    if (isViolation()) {
      return this;
    }
    Decision other = next.get();
    return isPass() || other.isViolation() ? other : this;
  }

  /** Tries another method if this one did not decide. */
  Decision orElse(Supplier<Decision> next) {
    return isUndecided() ? bounded(next) : this;
  }

  Decision withWarning(String warning) {
    return new Decision(
        finding, reason, Stream.concat(warnings.stream(), Stream.of(warning)).toList());
  }
}
