package dev.faultline.reports.page;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/** Accepts a table row by row and stores it by column, which compresses far better. */
final class ColumnWriter {
  enum Kind {
    PLAIN,
    /** Stores the difference to the previous row; values must not decrease. */
    DELTA
  }

  private final List<Kind> kinds;
  private final List<ByteArrayOutputStream> bytes = new ArrayList<>();
  private final long[] before;
  private int rows;

  ColumnWriter(Kind... kinds) {
    this.kinds = List.of(kinds);
    this.before = new long[kinds.length];
    this.kinds.forEach(kind -> bytes.add(new ByteArrayOutputStream()));
  }

  /** Adds a row; throws if a value is negative, or if a delta-encoded one decreases. */
  void row(long... values) {
    if (values.length != kinds.size()) {
      throw new IllegalArgumentException(
          "a row needs a value for each of " + kinds.size() + " columns, got " + values.length);
    }
    for (int i = 0; i < values.length; i++) {
      write(kinds.get(i) == Kind.DELTA ? values[i] - before[i] : values[i], bytes.get(i));
      before[i] = values[i];
    }
    rows++;
  }

  private static void write(long value, ByteArrayOutputStream out) {
    if (value < 0) {
      throw new IllegalArgumentException("a value in a column must not be negative, got " + value);
    }
    long rest = value;
    while (rest >= 128) {
      out.write((int) (rest % 128) + 128);
      rest /= 128;
    }
    out.write((int) rest);
  }

  Packed packed() {
    return new Packed(
        rows, Packed.deflated(bytes.stream().map(ByteArrayOutputStream::toByteArray).toList()));
  }
}
