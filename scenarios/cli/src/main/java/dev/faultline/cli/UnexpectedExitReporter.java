package dev.faultline.cli;

import dev.faultline.output.support.ExitCode;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/**
 * A shutdown hook that prints a failure message if the system under test exits the JVM during a
 * run. The process then fails, whatever exit code was requested.
 */
public final class UnexpectedExitReporter {
  UnexpectedExitReporter() {}

  /**
   * Executes a run with the hook installed. Never returns if the run exits the JVM.
   *
   * @param message is called at shutdown; returns empty if the system did not cause the exit
   */
  public static <T> T during(Supplier<T> run, Supplier<Optional<String>> message) {
    FutureTask<?> hookTask =
        new FutureTask<>(() -> message.get().ifPresent(UnexpectedExitReporter::printAndHalt), null);
    Thread hook = new Thread(hookTask, "last words");
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      return run.get();
    } finally {
      removeHook(hook, hookTask);
    }
  }

  private static void printAndHalt(String message) {
    System.err.println(message);
    Runtime.getRuntime().halt(ExitCode.NOT_AS_EXPECTED);
  }

  private static void removeHook(Thread hook, Future<?> hookTask) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException ending) {
      await(hookTask);
    }
  }

  /** Waits for the running hook, so that the caller does not report the same failure again. */
  private static void await(Future<?> hookTask) {
    try {
      hookTask.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
