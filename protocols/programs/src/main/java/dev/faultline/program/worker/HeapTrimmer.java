package dev.faultline.program.worker;

import dev.faultline.program.bridge.JdkInternals;

/**
 * Collects the garbage of earlier runs. The serial collector would rather grow the heap to its
 * limit, and only a full collection frees direct buffers.
 */
final class HeapTrimmer {
  private static final long MAX_DEAD_BUFFER_BYTES = 128 << 20;

  /** The size of the heap after the last collection. */
  private long trimmedBytes = Runtime.getRuntime().totalMemory();

  /** Call it when no process is alive, so that little has to be copied. */
  void trim() {
    if (Runtime.getRuntime().totalMemory() > 2 * trimmedBytes
        || JdkInternals.directBufferBytes().get() > MAX_DEAD_BUFFER_BYTES) {
      System.gc();
      trimmedBytes = Runtime.getRuntime().totalMemory();
    }
  }
}
