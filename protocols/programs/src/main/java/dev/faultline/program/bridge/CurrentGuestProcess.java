package dev.faultline.program.bridge;

import org.jspecify.annotations.Nullable;

/** The process that is running, as rewritten code sees it. */
public interface CurrentGuestProcess {

  long nanoTime();

  long epochNanos();

  long heapBytes();

  long directBytes();

  /** Does what realloc(3) does, with memory that is freed when the process ends. */
  long reallocate(long address, long bytes);

  /**
   * Runs the handler of an intercepted method; returns {@code CurrentGuestProcess.class} to let the
   * original run.
   */
  @Nullable Object call(int handler, Object[] arguments) throws Throwable;

  /** Runs a method of an assertion library; returns null to let the original run. */
  @Nullable Object callAssertionLibrary(String owner, String method, @Nullable Object[] arguments);

  /** Returns what a native method without a handler throws. */
  Throwable unsupported(String method);

  @Nullable Object getStatic(String field) throws Throwable;

  void putStatic(String field, @Nullable Object value) throws Throwable;

  void initialize(int classId);

  void initialize(Class<?> type);

  boolean isOnClassPath(Class<?> type);

  /** Notes what has to be unlinked when the process ends. */
  void linked(PerProcessLinkage linkage);

  /** Called at the switch point at which {@link InstrumentationHooks#switchPointsLeft} runs out. */
  void preempt();

  /**
   * Called at the user's own switch points, if {@link InstrumentationHooks#watchesSwitchPoints}.
   */
  void atSwitchPoint(String frame, boolean isAfter);

  /** Called for a basic block that {@link InstrumentationHooks#recentBlocks} may lack. */
  void cover(int block);

  /** Called in the loop in which {@link InstrumentationHooks#iterationsLeft} runs out. */
  void busyLoop();

  /** Throws if the process has ended, to unwind the calling thread. */
  void requireAlive();

  int nextIdentityHash(Class<?> type);

  /** Gives a new thread its id, and the seeds of its {@code ThreadLocalRandom}. */
  void adopt(Thread thread);

  Thread[] threads();

  /** Keeps a reference from being cleared until the process ends. */
  void retain(Object reference, Object referent);

  /** Returns the process's substitute for the monitor of a shared object. */
  Object monitorOf(Object shared);
}
