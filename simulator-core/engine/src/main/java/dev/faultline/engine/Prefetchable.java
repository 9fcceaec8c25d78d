package dev.faultline.engine;

import org.jspecify.annotations.Nullable;

/**
 * An event destination that can be loaded into the CPU cache ahead of time. Java has no prefetch
 * instruction, so the memory is read and the result stored to keep the JIT from removing the read.
 */
public interface Prefetchable {
  /** Loads the memory that handling an event needs into the CPU cache. Ignore the result. */
  int prefetch();

  /** Reads an object's header, to load the object into the CPU cache. */
  static int touch(@Nullable Object object) {
    return object instanceof Event ? 1 : 0;
  }
}
