package dev.faultline.program.bridge;

import java.nio.Buffer;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Records which sectors of mapped files may have been stored to. Each file has an aligned region of
 * the address space, so a store finds its set with one shift.
 */
public final class DirtySectors {

  private static final int REGION_BITS = 28;
  private static final int SECTOR_BITS = 9;

  /** Linux gives out higher addresses only on request. */
  private static final int ADDRESS_BITS = 48;

  /** The size and the alignment of a region. */
  public static final int REGION_BYTES = 1 << REGION_BITS;

  /** Null until a guest maps a file. */
  private static @Nullable BitSet @Nullable [] regions;

  private DirtySectors() {}

  /** Records the stores to a region in a set from now on, or in none. */
  public static void track(long region, @Nullable BitSet sectors) {
    if (regions == null) {
      regions = new BitSet[1 << (ADDRESS_BITS - REGION_BITS)];
    }
    regions[(int) (region >>> REGION_BITS)] = sectors;
  }

  /** Precedes each store through {@code Unsafe}, whose base is null outside the heap. */
  public static void mark(@Nullable Object base, long address, long length) {
    if (base == null) {
      mark(address, length);
    }
  }

  private static void mark(long address, long length) {
    if (regions == null || address >>> ADDRESS_BITS != 0 || length <= 0) {
      return;
    }
    BitSet sectors = regions[(int) (address >>> REGION_BITS)];
    if (sectors != null) {
      int first = (int) address & (REGION_BYTES - 1);
      int last = (int) Math.min(first + length, REGION_BYTES) - 1;
      sectors.set(first >> SECTOR_BITS, (last >> SECTOR_BITS) + 1);
    }
  }

  /** The JDK calls this before it gives a buffer's address to native code, such as zlib. */
  @BytecodeAdvice(before = "java.nio.Buffer$2.acquireSession")
  public static void markForNativeCode(Object access, Buffer buffer) {
    if (buffer.isDirect()) {
      mark(JdkInternals.address(buffer) + buffer.position(), buffer.remaining());
    }
  }
}
