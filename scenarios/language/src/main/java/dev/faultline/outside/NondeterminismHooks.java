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

/** The hooks that {@link ClassInstrumenter} inserts calls to; not for other use. */
public final class NondeterminismHooks {
  NondeterminismHooks() {}

  /** Called before a method that reads the real clock. */
  public static void clock(String call) {
    NondeterminismDetector.reportCall(NondeterminismSource.CLOCK, call);
  }

  /** Called before a method that uses unseeded randomness. */
  public static void chance(String call) {
    NondeterminismDetector.reportCall(NondeterminismSource.RANDOMNESS, call);
  }

  /** Called before a method that starts a thread, or submits work to one. */
  public static void thread(String call) {
    NondeterminismDetector.reportCall(NondeterminismSource.THREAD, call);
  }

  /** Called before a method that sleeps. */
  public static void sleep(String call) {
    NondeterminismDetector.reportCall(NondeterminismSource.SLEEP, call);
  }

  /** Called before a method that uses another thread if its receiver is a JDK thread or pool. */
  public static void receiver(Object receiver, String call) {
    if (receiver instanceof Thread
        || receiver instanceof ForkJoinTask
        || isPool(receiver)
        || (receiver instanceof CompletableFuture<?> future && isPool(future.defaultExecutor()))) {
      thread(call);
    }
  }

  /** Called before a method that sets a future's timeout; a completed future is ignored. */
  public static void deadline(Object future, String call) {
    if (future instanceof CompletableFuture<?> open && !open.isDone()) {
      receiver(future, call);
    }
  }

  /** Matches only the JDK's thread pools; a custom executor may run tasks inside handlers. */
  private static boolean isPool(Object executor) {
    return executor instanceof ThreadPoolExecutor
        || executor instanceof ForkJoinPool
        // The default executor of CompletableFuture on a single-processor machine.
        || (executor instanceof Executor
            && executor.getClass().getName().endsWith(".CompletableFuture$ThreadPerTaskExecutor"));
  }

  /** Returns a clock that reports each read as nondeterminism. */
  public static Clock watched(Clock real) {
    return new InstrumentedClock(real);
  }

  /** Returns a clock that reports each read as nondeterminism. */
  public static InstantSource watched(InstantSource real) {
    return new InstrumentedClock(Clock.systemUTC());
  }

  /** Returns a {@code SecureRandom} that reports each use as nondeterminism. */
  public static SecureRandom watched(SecureRandom real) {
    return new InstrumentedSecureRandom(real);
  }

  /** Makes a stream sequential inside a handler, so that it uses no other threads. */
  public static BaseStream<?, ?> watched(BaseStream<?, ?> stream) {
    return NondeterminismDetector.random() == null ? stream : stream.sequential();
  }

  /** Shuffles a list; inside a handler, the run's seed determines the order. */
  public static void shuffle(List<?> list) {
    RandomGenerator chance = NondeterminismDetector.random();
    if (chance == null) {
      Collections.shuffle(list);
    } else {
      Collections.shuffle(list, chance);
    }
  }
}
