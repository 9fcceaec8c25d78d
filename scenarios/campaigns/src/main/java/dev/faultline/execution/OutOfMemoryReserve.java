package dev.faultline.execution;

import dev.faultline.simulation.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * A memory reserve. If the system under test exhausts the heap, even permanently through a static
 * field, releasing the reserve leaves enough memory to report what happened.
 */
public final class OutOfMemoryReserve {
  private static final int MAX_BYTES = 8 << 20;
  private static final int MIN_BYTES = 1 << 10;

  private final List<byte[]> memory = new ArrayList<>(List.of(allocate(MAX_BYTES)));

  /** Allocates the reserve, halving its size if an earlier run left too little memory. */
  private static byte[] allocate(int size) {
    try {
      return new byte[size];
    } catch (OutOfMemoryError scarce) {
      if (size <= MIN_BYTES) {
        throw scarce;
      }
      return allocate(size / 2);
    }
  }

  public void release() {
    memory.clear();
  }

  /** Calls {@code run} while holding a memory reserve, and releases the reserve afterwards. */
  static <T> T during(Supplier<T> run) {
    OutOfMemoryReserve memoryReserve = new OutOfMemoryReserve();
    try {
      return run.get();
    } finally {
      memoryReserve.release();
    }
  }

  /** Returns whether the system under test ran out of memory, so optional work must be skipped. */
  public static boolean isNeededAfter(RunResult run) {
    return run.violations().stream()
        .flatMap(violation -> violation.stack().stream())
        .anyMatch(stack -> stack.contains(OutOfMemoryError.class.getName()));
  }
}
