package dev.faultline.execution;

import dev.faultline.simulation.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Memory that a run cannot use up. When a system has taken all the rest, for good if it keeps it in
 * a static field, there is still enough to tell what happened.
 */
public final class Reserve {
  private static final int MOST = 8 << 20;
  private static final int LEAST = 1 << 10;

  private final List<byte[]> memory = new ArrayList<>(List.of(set(MOST)));

  /** After a run that used up everything, the next one has to share what is left. */
  private static byte[] set(int size) {
    try {
      return new byte[size];
    } catch (OutOfMemoryError scarce) {
      if (size <= LEAST) {
        throw scarce;
      }
      return set(size / 2);
    }
  }

  /** Gives the memory to whoever needs some. */
  public void release() {
    memory.clear();
  }

  /** Does a run, and has the reserve back when it is over. */
  static <T> T during(Supplier<T> run) {
    Reserve reserve = new Reserve();
    try {
      return run.get();
    } finally {
      reserve.release();
    }
  }

  /** Did the system use up the memory? Then there is none for what is not necessary. */
  public static boolean isNeededAfter(RunResult run) {
    return run.violations().stream()
        .flatMap(violation -> violation.stack().stream())
        .anyMatch(stack -> stack.contains(OutOfMemoryError.class.getName()));
  }
}
