package dev.faultline.junit;

import java.util.Optional;
import org.opentest4j.AssertionFailedError;

/**
 * One entry of a test report: a failed seed, or the summary of all seeds, which comes last.
 *
 * @param problem the failure message; empty if the entry passes
 * @param report present in the summary only
 */
record TestResult(String title, Optional<String> problem, Optional<SimulationReport> report) {
  /** Fails the test if there is a problem. The stack trace is omitted, as it would not help. */
  void raise() {
    if (problem.isPresent()) {
      AssertionFailedError error = new AssertionFailedError(problem.get());
      error.setStackTrace(new StackTraceElement[0]);
      throw error;
    }
  }
}
