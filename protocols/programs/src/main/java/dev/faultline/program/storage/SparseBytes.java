package dev.faultline.program.storage;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** The content of a file. Ranges of zeros take no memory, because logs are often preallocated. */
public final class SparseBytes {

  /** Appends are merged into extents of up to this size. */
  private static final int SMALL_EXTENT = 256;

  private static final byte[] ZEROS = new byte[8192];

  /** A written range: one byte for each character of the data, and then zeros. */
  record Extent(int length, String data) {
    Extent slice(int from, int to) {
      return new Extent(
          to - from, data.substring(Math.min(from, data.length()), Math.min(to, data.length())));
    }
  }

  /** Disjoint extents by offset. */
  final NavigableMap<Long, Extent> extents = new TreeMap<>();

  private long size;

  public long size() {
    return size;
  }

  /** Reads as much as the file has and the buffer takes, and returns the count. */
  public int read(long offset, ByteBuffer target) {
    int count = Math.clamp(size - offset, 0, target.remaining());
    int base = target.position();
    for (int done = 0; done < count; done += ZEROS.length) {
      target.put(ZEROS, 0, Math.min(ZEROS.length, count - done));
    }
    copyData(offset, count, target, base);
    return count;
  }

  /** Reads into a buffer of zeros, which it does not touch where the file has no data. */
  public void readData(long offset, ByteBuffer zeros) {
    copyData(offset, zeros.remaining(), zeros, zeros.position());
  }

  private void copyData(long offset, int count, ByteBuffer target, int base) {
    long first = Objects.requireNonNullElse(extents.floorKey(offset), offset);
    extents
        .subMap(first, offset + count)
        .forEach((start, extent) -> {
          String data = extent.data();
          long from = Math.max(start, offset);
          long to = Math.min(start + data.length(), offset + count);
          if (from < to) {
            target.put(
                base + (int) (from - offset),
                data.substring((int) (from - start), (int) (to - start))
                    .getBytes(StandardCharsets.ISO_8859_1));
          }
        });
  }

  /** Returns whether all of a range has been written, so that overwriting it takes no space. */
  public boolean isAllocated(long offset, int length) {
    long next = offset;
    while (next < offset + length) {
      Map.Entry<Long, Extent> extent = extents.floorEntry(next);
      if (extent == null || end(extent) <= next) {
        return false;
      }
      next = end(extent);
    }
    return true;
  }

  void write(long offset, int length, String data) {
    if (length == 0) {
      return;
    }
    clear(offset, offset + length);
    size = Math.max(size, offset + length);
    Map.Entry<Long, Extent> previous = extents.lowerEntry(offset);
    if (previous != null
        && end(previous) == offset
        && previous.getValue().length() + length <= SMALL_EXTENT) {
      Extent head = previous.getValue();
      String zeros = "\0".repeat(head.length() - head.data().length());
      extents.put(
          previous.getKey(), new Extent(head.length() + length, head.data() + zeros + data));
    } else {
      extents.put(offset, new Extent(length, data));
    }
  }

  void truncate(long newSize) {
    clear(newSize, Long.MAX_VALUE);
    size = newSize;
  }

  private void clear(long from, long to) {
    if (from < size) {
      splitAt(from);
      splitAt(to);
      extents.subMap(from, to).clear();
    }
  }

  private void splitAt(long offset) {
    Map.Entry<Long, Extent> extent = extents.lowerEntry(offset);
    if (extent != null && end(extent) > offset) {
      int index = (int) (offset - extent.getKey());
      extents.put(extent.getKey(), extent.getValue().slice(0, index));
      extents.put(offset, extent.getValue().slice(index, extent.getValue().length()));
    }
  }

  private static long end(Map.Entry<Long, Extent> extent) {
    return extent.getKey() + extent.getValue().length();
  }
}
