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

  /** Disjoint extents by offset, with one character for each byte. */
  final NavigableMap<Long, String> extents = new TreeMap<>();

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
    long first = Objects.requireNonNullElse(extents.floorKey(offset), offset);
    extents
        .subMap(first, offset + count)
        .forEach((start, data) -> {
          long from = Math.max(start, offset);
          long to = Math.min(start + data.length(), offset + count);
          if (from < to) {
            target.put(
                base + (int) (from - offset),
                data.substring((int) (from - start), (int) (to - start))
                    .getBytes(StandardCharsets.ISO_8859_1));
          }
        });
    return count;
  }

  void write(long offset, int length, String data) {
    clear(offset, offset + length);
    size = Math.max(size, offset + length);
    Map.Entry<Long, String> previous = extents.lowerEntry(offset);
    if (previous != null
        && end(previous) == offset
        && previous.getValue().length() + data.length() <= SMALL_EXTENT) {
      extents.put(previous.getKey(), previous.getValue() + data);
    } else if (!data.isEmpty()) {
      extents.put(offset, data);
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
    Map.Entry<Long, String> extent = extents.lowerEntry(offset);
    if (extent != null && end(extent) > offset) {
      int index = (int) (offset - extent.getKey());
      extents.put(extent.getKey(), extent.getValue().substring(0, index));
      extents.put(offset, extent.getValue().substring(index));
    }
  }

  private static long end(Map.Entry<Long, String> extent) {
    return extent.getKey() + extent.getValue().length();
  }
}
