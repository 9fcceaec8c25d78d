package dev.faultline.program.bridge;

/**
 * The allocations of guests. One that is larger than the simulated heap throws. Whether the real
 * heap has room depends on other processes and on the garbage collector, so exhausting it ends the
 * worker instead.
 */
public final class MemoryAdvice {

  /** The default, and the least that a scenario can state. */
  public static final long MIN_HEAP_BYTES = 1L << 30;

  /** The size of a compressed reference, as a power of two. */
  public static final int REFERENCE_SHIFT = 2;

  private MemoryAdvice() {}

  /** Called for an array whose elements take at least {@link #MIN_HEAP_BYTES}. */
  static void allocateHugeArray(long bytes) {
    if (InstrumentationHooks.isInGuest() && bytes >= InstrumentationHooks.guest.heapBytes()) {
      throw new OutOfMemoryError("Java heap space");
    }
  }

  @BytecodeAdvice(before = "java.lang.reflect.Array.newInstance")
  public static void newInstance(Class<?> element, int length) {
    InstrumentationHooks.arrayLength(length, shift(element));
  }

  @BytecodeAdvice(before = "java.nio.ByteBuffer.allocateDirect")
  public static void allocateDirect(int capacity) {
    if (InstrumentationHooks.isInGuest() && capacity > InstrumentationHooks.guest.directBytes()) {
      throw new OutOfMemoryError(
          "Cannot reserve "
              .concat(Integer.toString(capacity))
              .concat(" bytes of direct buffer memory"));
    }
  }

  public static long allocateMemory(Object unsafe, long bytes) {
    return reallocateMemory(unsafe, 0, bytes);
  }

  public static long reallocateMemory(Object unsafe, long address, long bytes) {
    return InstrumentationHooks.guest.reallocate(address, bytes);
  }

  public static void freeMemory(Object unsafe, long address) {
    reallocateMemory(unsafe, address, 0);
  }

  /** Returns the size of an array's element, as a power of two. */
  private static int shift(Class<?> element) {
    if (element == byte.class || element == boolean.class) {
      return 0;
    }
    if (element == short.class || element == char.class) {
      return 1;
    }
    return element == long.class || element == double.class ? 3 : REFERENCE_SHIFT;
  }
}
