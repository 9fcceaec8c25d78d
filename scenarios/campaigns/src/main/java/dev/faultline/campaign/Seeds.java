package dev.faultline.campaign;

import java.util.stream.LongStream;

/** A range of consecutive seeds; at least one. */
public record Seeds(long first, long count) {
  public Seeds {
    if (count < 1) {
      throw new IllegalArgumentException("expected at least one seed, got " + count);
    }
  }

  /** Returns a prefix of the range with at most this many seeds. */
  public Seeds first(long some) {
    return new Seeds(first, Math.min(count, some));
  }

  public long last() {
    return first + count - 1;
  }

  /** Returns up to {@code size} seeds of this range, after skipping the first {@code from}. */
  LongStream slice(long from, long size) {
    long end = Math.min(count, from + size);
    return LongStream.range(from, end).map(position -> first + position);
  }
}
