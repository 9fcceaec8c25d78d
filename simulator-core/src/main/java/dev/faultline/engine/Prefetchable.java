package dev.faultline.engine;

import org.jspecify.annotations.Nullable;

/**
 * The destination of an entry that can be fetched into the processor's cache before its time. Java
 * has no instruction for that: memory is read, and the result kept so that the read is not dropped.
 */
public interface Prefetchable {
  /** Reads what firing an entry will read, and changes nothing. The result has no meaning. */
  int prefetch();

  /** Reads the header of an object. */
  static int touch(@Nullable Object object) {
    return object instanceof Event ? 1 : 0;
  }
}
