package dev.faultline.program.runtime;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.RunOriginalMethodException;
import java.lang.ref.Cleaner;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Hides the garbage collector, and frees a process's native memory when it ends. */
public final class MemoryInterceptors {

  /** A multiple of the page size of every Linux that the JDK supports. */
  private static final long PAGE_BYTES = 64 << 10;

  /** Below this size, writing zeros costs less than a system call and the page faults after it. */
  private static final long MIN_DISCARDED_BYTES = 1 << 20;

  private static final String RUNTIME = "java.lang.Runtime.";
  private static final String UNSAFE = "sun.misc.Unsafe.";

  /** The sizes of the allocations, by address. */
  private final Map<Long, Long> allocated = new HashMap<>();

  private final long heapBytes;

  public MemoryInterceptors(long heapBytes) {
    this.heapBytes = heapBytes;
  }

  @InterceptsJdkMethod({RUNTIME + "maxMemory", RUNTIME + "totalMemory"})
  long heap() {
    return heapBytes;
  }

  @InterceptsJdkMethod(RUNTIME + "freeMemory")
  long freeHeap() {
    return heapBytes / 2;
  }

  @InterceptsJdkMethod({
    RUNTIME + "gc",
    RUNTIME + "runFinalization",
    "jdk.internal.ref.CleanerImpl.start"
  })
  void collectGarbage() {}

  /** A cleanup runs only on request, except for the JDK's own, which release real resources. */
  @InterceptsJdkMethod("java.lang.ref.Cleaner.register")
  Cleaner.Cleanable register(Cleaner cleaner, Object object, Runnable action) {
    String type = action.getClass().getName();
    if (Stream.of(
            "java.util.zip.Inflater",
            "java.util.zip.Deflater",
            "sun.nio.ch.FileChannelImpl",
            "java.lang.",
            "jdk.internal.foreign.",
            "sun.nio.fs.")
        .anyMatch(type::startsWith)) {
      throw new RunOriginalMethodException();
    }
    AtomicBoolean isDone = new AtomicBoolean();
    return () -> {
      if (!isDone.getAndSet(true)) {
        action.run();
      }
    };
  }

  @InterceptsJdkMethod(UNSAFE + "allocateMemory")
  long allocate(Object unsafe, long bytes) {
    return resize(0, bytes);
  }

  @InterceptsJdkMethod(UNSAFE + "reallocateMemory")
  long reallocate(Object unsafe, long address, long bytes) {
    return resize(address, bytes);
  }

  @InterceptsJdkMethod(UNSAFE + "freeMemory")
  void free(Object unsafe, long address) {
    resize(address, 0);
  }

  @InterceptsJdkMethod("sun.nio.ch.EPoll.allocatePollArray")
  long allocatePollArray(int events) {
    return resize(0, (long) events * JdkInternals.epollEventSize());
  }

  @InterceptsJdkMethod("sun.nio.ch.EPoll.freePollArray")
  void freePollArray(long address) {
    resize(address, 0);
  }

  /** Does what realloc(3) does, and clears the new bytes. */
  public long resize(long address, long bytes) {
    long resized = JdkInternals.reallocate(JdkInternals.unsafe(), address, bytes);
    long kept = Objects.requireNonNullElse(allocated.remove(address), 0L);
    if (bytes > kept) {
      // What an earlier process has left there must not show.
      clear(resized + kept, resized + bytes);
    }
    allocated.put(resized, bytes);
    return resized;
  }

  /** Discarded pages read as zeros, and take no memory until they are written. */
  private static void clear(long from, long to) {
    if (to - from < MIN_DISCARDED_BYTES) {
      JdkInternals.fill(JdkInternals.unsafe(), from, to - from, (byte) 0);
    } else {
      long firstPage = (from + PAGE_BYTES - 1) & -PAGE_BYTES;
      long endOfPages = to & -PAGE_BYTES;
      clear(from, firstPage);
      JdkInternals.discardPages(firstPage, endOfPages - firstPage);
      clear(endOfPages, to);
    }
  }

  public void freeAll() {
    List.copyOf(allocated.keySet()).forEach(address -> resize(address, 0));
  }
}
