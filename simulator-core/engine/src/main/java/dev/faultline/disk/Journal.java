package dev.faultline.disk;

import org.apiguardian.api.API;

/**
 * A durable append-only log that can be truncated at either end. Records keep their positions:
 * those before {@link #first} have been dropped, and the next one is appended at {@link #size}.
 *
 * @param <R> an immutable type
 */
@API(status = API.Status.STABLE)
public interface Journal<R> {
  /** Returns the lowest position that can be read; 0 until {@link #dropBefore}. */
  long first();

  /** Returns the next position: the number of records, including damaged and dropped ones. */
  long size();

  /**
   * Reads a record.
   *
   * @param position from {@code first()} to {@code size() - 1}
   * @return a value or damage, never {@link Stored.Empty}
   */
  Stored<R> read(long position);

  /** Adds a record at the end; durable after the next sync. */
  void append(R record);

  /**
   * Drops every record from a position on; durable after the next sync.
   *
   * @param size where the next record goes from now on, from {@code first()} to {@code size()}
   */
  void truncate(long size);

  /**
   * Drops every record before a position (compaction); durable after the next sync.
   *
   * @param position the lowest that can be read from now on, from {@code first()} to {@code size()}
   */
  void dropBefore(long position);
}
