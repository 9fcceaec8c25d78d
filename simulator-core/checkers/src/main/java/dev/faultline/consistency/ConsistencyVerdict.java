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
record ConsistencyVerdict(
    Optional<Finding> finding, Optional<String> reason, List<String> warnings) {
  static ConsistencyVerdict passed() {
    return new ConsistencyVerdict(Optional.empty(), Optional.empty(), List.of());
  }

  static ConsistencyVerdict violation(Finding finding) {
    return new ConsistencyVerdict(Optional.of(finding), Optional.empty(), List.of());
  }

  static ConsistencyVerdict undecided(String reason) {
    return new ConsistencyVerdict(Optional.empty(), Optional.of(reason), List.of());
  }

  /** Runs a check, which is undecided if it reaches a limit. */
  static ConsistencyVerdict bounded(Supplier<ConsistencyVerdict> check) {
    try {
      return check.get();
    } catch (ConsistencySearchBudget.ExhaustedException e) {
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
  ConsistencyVerdict and(Supplier<ConsistencyVerdict> next) {
    if (isViolation()) {
      return this;
    }
    ConsistencyVerdict other = next.get();
    return isPass() || other.isViolation() ? other : this;
  }

  /** Tries another method if this one did not decide. */
  ConsistencyVerdict orElse(Supplier<ConsistencyVerdict> next) {
    return isUndecided() ? bounded(next) : this;
  }

  ConsistencyVerdict withWarning(String warning) {
    return new ConsistencyVerdict(
        finding, reason, Stream.concat(warnings.stream(), Stream.of(warning)).toList());
  }
}
