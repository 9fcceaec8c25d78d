package dev.faultline.program.worker;

import dev.faultline.check.Verdict;
import dev.faultline.program.FinalCheck;
import dev.faultline.program.kernel.GuestStackTraceFormatter;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.kernel.WaitQueue;
import dev.faultline.program.wire.FinalCheckRequest;
import dev.faultline.program.wire.FinalCheckResult;
import dev.faultline.program.wire.ProcessOutputAction;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Repeats the user's {@link FinalCheck} until it passes or its time is up. */
record FinalCheckRunner(SimulatedKernel kernel, ClassLoader loader, FinalCheckRequest request) {

  /** The pause doubles, because an attempt may read the whole state of the system. */
  private static final long FIRST_PAUSE_NANOS = 250_000_000;

  /** Causes can form a cycle. */
  private static final int MAX_CAUSES = 10;

  FinalCheckResult run() {

    long deadline = kernel.timers().nanoTime() + request.withinNanos();
    long pause = FIRST_PAUSE_NANOS;
    for (int attempt = 1; ; attempt++, pause *= 2) {
      FinalCheckResult result = attempt(attempt);
      long left = deadline - kernel.timers().nanoTime();
      if (result.verdict() != Verdict.PASS) {
        log("attempt " + attempt + " failed: " + result.stack(), left <= 0);
      }
      if (result.verdict() == Verdict.PASS || left <= 0) {
        return result;
      }
      Thread.interrupted();
      new WaitQueue(kernel).await(() -> false, Math.min(pause, left));
    }
  }

  /** Logs all of the last failure, and only the first line of the others. */
  private void log(String failure, boolean isLast) {
    failure
        .lines()
        .limit(isLast ? Long.MAX_VALUE : 1)
        .forEach(line -> kernel.emit(new ProcessOutputAction.Log(line)));
  }

  @SuppressWarnings("try") // The resource is the check itself.
  private FinalCheckResult attempt(int attempt) {
    try {
      FinalCheck<Object, Object> check = newCheck();
      try (AutoCloseable closed = check instanceof AutoCloseable own ? own : null) {
        check.check(request.history());
      }
      return new FinalCheckResult(Verdict.PASS, attempt, "", "");
    } catch (AssertionError | Exception e) {
      return failedAssertion(e)
          .map(failed ->
              new FinalCheckResult(
                  Verdict.VIOLATION,
                  attempt,
                  Objects.requireNonNullElse(failed.getMessage(), ""),
                  GuestStackTraceFormatter.of(failed)))
          .orElseGet(() ->
              new FinalCheckResult(
                  Verdict.UNDECIDED, attempt, e.toString(), GuestStackTraceFormatter.of(e)));
    }
  }

  /** Futures and libraries that poll wrap an assertion's error in an exception. */
  private static Optional<Throwable> failedAssertion(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .filter(AssertionError.class::isInstance)
        .findFirst();
  }

  @SuppressWarnings("unchecked") // The types were checked when the scenario was loaded.
  private FinalCheck<Object, Object> newCheck() throws Exception {
    try {
      return (FinalCheck<Object, Object>)
          loader
              .loadClass(kernel.spec().entryPoint())
              .getConstructor(List.class)
              .newInstance(kernel.spec().servers());
    } catch (InvocationTargetException e) {
      if (e.getTargetException() instanceof Error error) {
        throw error;
      }
      throw e.getTargetException() instanceof Exception cause ? cause : e;
    }
  }
}
