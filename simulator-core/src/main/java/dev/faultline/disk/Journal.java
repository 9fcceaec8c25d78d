package dev.faultline.disk;

import org.apiguardian.api.API;

/**
 * A durable list of records that grows at its end and may give up its beginning. A record keeps its
 * position: those before {@link #first} are gone, the next one goes to {@link #size}.
 *
 * @param <R> an immutable type
 */
@API(status = API.Status.STABLE)
public interface Journal<R> {
  /** The lowest position that can be read; 0 until {@link #dropBefore}. */
  long first();

  /** The position of the next record: the number of records, damaged and given up ones included. */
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
   * Gives up every record before a position; durable after the next sync.
   *
   * @param position the lowest that can be read from now on, from {@code first()} to {@code size()}
   */
  void dropBefore(long position);
}
