package dev.faultline.program.system;

import dev.faultline.node.Context;
import dev.faultline.program.wire.AssertionKind;
import dev.faultline.program.wire.FailureKind;
import dev.faultline.program.wire.GuestAssertion;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.trace.LogMark;
import java.util.List;
import java.util.Optional;

/**
 * Turns what a process says about its assertions into facts and failures.
 *
 * @param ignored the setting {@code ignoredAssertions}
 */
record AssertionOutputHandler(Context<?> context, List<String> ignored) {

  void report(ProcessOutputAction.AssertionSeen seen) {
    if (!seen.assertion().matches(ignored)) {
      AssertionGoals.fact(seen.assertion(), seen.isSatisfied()).ifPresent(context::report);
    }
  }

  /**
   * Returns the failure that ends the run. The details are no part of its reason, which identifies
   * it.
   */
  Optional<ProcessOutputAction.Fail> failure(ProcessOutputAction.AssertionFailed failed) {
    GuestAssertion assertion = failed.assertion();
    String reason =
        (assertion.kind() == AssertionKind.UNREACHABLE
                ? "reached the unreachable '"
                : "failed the assertion '")
            + assertion.message()
            + "'";
    if (assertion.matches(ignored)) {
      context.report(new LogMark(reason + ", which is ignored"));
      return Optional.empty();
    }
    // Otherwise a campaign would list it as never evaluated.
    AssertionGoals.fact(assertion, true).ifPresent(context::report);
    String details = failed.details().isEmpty() ? "" : "details: " + failed.details() + "\n";
    return Optional.of(
        new ProcessOutputAction.Fail(FailureKind.ASSERTION, reason, details + failed.stack()));
  }
}
