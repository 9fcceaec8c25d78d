package dev.faultline.protocols.sharded.table;

import dev.faultline.values.NaturalOrder;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rows that exist before a run: {@code k1} onwards, with the same value in every column. */
public final class PreloadedRows {
  public static final String VALUE = "(preloaded)";

  private static final long FIRST_KEY = NaturalOrder.sortKey("k1");

  private PreloadedRows() {}

  /** Returns the keys of a table with this many rows, in order. */
  public static Stream<String> keys(int rows) {
    return IntStream.rangeClosed(1, rows).mapToObj(row -> "k" + row);
  }

  /** Returns the n of a key {@code kn}, or 0 for any other key. */
  public static int rowNumber(String key) {
    // Sort keys of names with the same letter differ as their numbers do.
    return key.startsWith("k") ? (int) Math.max(0, NaturalOrder.sortKey(key) - FIRST_KEY + 1) : 0;
  }

  static void requireOtherValue(String value) {
    if (value.equals(VALUE)) {
      throw new IllegalArgumentException("value: " + VALUE + " is reserved for preloaded rows");
    }
  }
}
