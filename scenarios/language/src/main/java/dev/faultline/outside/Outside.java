package dev.faultline.outside;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.random.RandomGenerator;
import java.util.stream.BaseStream;

/**
 * What rewritten classes call where they call the JDK: see {@link Rewriter}. Of no use to anybody
 * else.
 */
public final class Outside {
  private Outside() {}

  /** A method that reads the clock is called next. */
  public static void clock(String call) {
    RunThread.leaves(Exit.CLOCK, call);
  }

  /** A method that draws chance is called next. */
  public static void chance(String call) {
    RunThread.leaves(Exit.CHANCE, call);
  }

  /** A method that starts a thread, or hands work to one, is called next. */
  public static void thread(String call) {
    RunThread.leaves(Exit.THREAD, call);
  }

  /** A method that sleeps is called next. */
  public static void sleep(String call) {
    RunThread.leaves(Exit.SLEEP, call);
  }

  /** A method is called next that starts a thread or uses another one, if it is the JDK's. */
  public static void receiver(Object receiver, String call) {
    if (receiver instanceof Thread
        || receiver instanceof ForkJoinTask
        || isPool(receiver)
        || (receiver instanceof CompletableFuture<?> future && isPool(future.defaultExecutor()))) {
      thread(call);
    }
  }

  /** A method is called next that gives a future a time limit. One that is done needs none. */
  public static void deadline(Object future, String call) {
    if (future instanceof CompletableFuture<?> open && !open.isDone()) {
      receiver(future, call);
    }
  }

  /** Executors of others may run tasks as they like, in handlers for instance. */
  private static boolean isPool(Object executor) {
    return executor instanceof ThreadPoolExecutor
        || executor instanceof ForkJoinPool
        // The default of futures on a machine with one processor.
        || (executor instanceof Executor
            && executor.getClass().getName().endsWith(".CompletableFuture$ThreadPerTaskExecutor"));
  }

  /** A clock that tells when it is read. */
  public static Clock watched(Clock real) {
    return new WatchedClock(real);
  }

  /** A clock that tells when it is read. */
  public static InstantSource watched(InstantSource real) {
    return new WatchedClock(Clock.systemUTC());
  }

  /** A generator that tells when it is drawn from. */
  public static SecureRandom watched(SecureRandom real) {
    return new WatchedSecureRandom(real);
  }

  /** In a handler no stream uses other threads: it does the same, one after the other. */
  public static BaseStream<?, ?> watched(BaseStream<?, ?> stream) {
    return RunThread.random() == null ? stream : stream.sequential();
  }

  /** In a handler the seed decides the order. */
  public static void shuffle(List<?> list) {
    RandomGenerator chance = RunThread.random();
    if (chance == null) {
      Collections.shuffle(list);
    } else {
      Collections.shuffle(list, chance);
    }
  }
}
