package dev.faultline.reports.page;

import java.util.Arrays;

/** Accepts a table row by row and stores it by column, which compresses far better. */
final class ColumnWriter {
  enum Kind {
    PLAIN,
    /** Stores the difference to the previous row; values must not decrease. */
    DELTA
  }

  private final Column[] columns;
  private int rows;

  ColumnWriter(Kind... kinds) {
    this.columns = Arrays.stream(kinds).map(Column::new).toArray(Column[]::new);
  }

  /** Adds a row; throws if a value is negative, or if a delta-encoded one decreases. */
  void row(long... values) {
    if (values.length != columns.length) {
      throw new IllegalArgumentException(
          "a row needs a value for each of " + columns.length + " columns, got " + values.length);
    }
    for (int i = 0; i < values.length; i++) {
      columns[i].add(values[i]);
    }
    rows++;
  }

  Packed packed() {
    return new Packed(rows, Packed.deflated(Arrays.stream(columns).map(Column::bytes).toList()));
  }

  private static final class Column {
    private static final int MAX_VARINT_BYTES = 9;

    private final Kind kind;
    private byte[] bytes = new byte[64];
    private int size;
    private long before;

    Column(Kind kind) {
      this.kind = kind;
    }

    void add(long value) {
      long rest = kind == Kind.DELTA ? value - before : value;
      if (rest < 0) {
        throw new IllegalArgumentException("a value in a column must not be negative, got " + rest);
      }
      before = value;
      if (size + MAX_VARINT_BYTES > bytes.length) {
        bytes = Arrays.copyOf(bytes, 2 * bytes.length);
      }
      for (; rest >= 128; rest >>= 7) {
        bytes[size++] = (byte) (rest | 128);
      }
      bytes[size++] = (byte) rest;
    }

    byte[] bytes() {
      return Arrays.copyOf(bytes, size);
    }
  }
}
