package dev.faultline.cli;

import dev.faultline.cli.support.ExitCode;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/**
 * What is said when a system under test ends the process in the middle of a run, so that nobody
 * else can tell. The process fails then, whatever the system asked for.
 */
public final class LastWords {
  private LastWords() {}

  /**
   * Does a run. Does not come back from one that ends the process.
   *
   * @param words asked when the process ends; empty when the system is not to blame
   */
  public static <T> T during(Supplier<T> run, Supplier<Optional<String>> words) {
    FutureTask<?> saying = new FutureTask<>(() -> words.get().ifPresent(LastWords::say), null);
    Thread hook = new Thread(saying, "last words");
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      return run.get();
    } finally {
      withdraw(hook, saying);
    }
  }

  private static void say(String words) {
    System.err.println(words);
    Runtime.getRuntime().halt(ExitCode.NOT_AS_EXPECTED);
  }

  private static void withdraw(Thread hook, Future<?> saying) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException ending) {
      await(saying);
    }
  }

  /** The process is being ended at this moment: nobody else is to tell the same meanwhile. */
  private static void await(Future<?> saying) {
    try {
      saying.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
