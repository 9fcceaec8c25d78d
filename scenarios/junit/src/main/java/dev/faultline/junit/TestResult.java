package dev.faultline.junit;

import java.util.Optional;
import org.opentest4j.AssertionFailedError;

/** One entry of a test report: a failed seed, or the summary of all seeds. */
sealed interface TestResult {
  String title();

  Optional<String> problem();

  /** Fails the test if there is a problem. The stack trace is omitted, as it would not help. */
  default void raise() {
    if (problem().isPresent()) {
      AssertionFailedError error = new AssertionFailedError(problem().get());
      error.setStackTrace(new StackTraceElement[0]);
      throw error;
    }
  }

  record FailedSeed(String title, String message) implements TestResult {
    @Override
    public Optional<String> problem() {
      return Optional.of(message);
    }
  }

  record AllSeeds(String title, SimulationReport report, Optional<String> problem)
      implements TestResult {}
}
