package dev.faultline.disk;

import org.jspecify.annotations.Nullable;

/**
 * A write that no completed sync covers yet.
 *
 * @param position the position of an append, or the boundary of a truncation or a drop
 * @param value the value; null for a truncation or a drop
 * @param fits whether the disk had room; if not, the sync that covers the write fails
 */
record UnsyncedWrite(
    NamedDiskRegion<?> store, Kind kind, long position, @Nullable Object value, boolean fits) {
  enum Kind {
    SET,
    APPEND,
    TRUNCATE,
    DROP
  }
}
