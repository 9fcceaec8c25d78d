package dev.faultline.program.fs;

import static dev.faultline.program.storage.FileVolume.PAGE_BYTES;
import static dev.faultline.program.storage.FileVolume.SECTOR_BYTES;

import dev.faultline.program.bridge.JdkInternals;
import java.nio.ByteBuffer;

/**
 * The beginning of a file in native memory. Nothing traps a store to it, so stores are found by
 * comparison with a second copy.
 */
final class MappedFile {

  /** The address space of each copy, reserved at once because views must not move when it grows. */
  static final int MAX_BYTES = 256 << 20;

  final OpenFile file;
  private final PageCache cache;
  private final long allocation =
      JdkInternals.reallocate(JdkInternals.unsafe(), 0, 2L * MAX_BYTES + PAGE_BYTES);
  private final long address = Math.ceilDiv(allocation, PAGE_BYTES) * PAGE_BYTES;
  private final ByteBuffer memory = JdkInternals.memory(address, MAX_BYTES);
  private final ByteBuffer reported = JdkInternals.memory(address + MAX_BYTES, MAX_BYTES);
  private int loaded;
  private int writableFrom = MAX_BYTES;
  private int writableTo;
  private int views;

  MappedFile(PageCache cache, OpenFile file) {
    this.cache = cache;
    this.file = file;
  }

  /** Returns the address of a new view. */
  long addView(int from, int to, boolean isWritable) {
    int old = loaded;
    loaded = Math.max(loaded, to);
    load(old, loaded);
    if (isWritable) {
      writableFrom = Math.min(writableFrom, from);
      writableTo = Math.max(writableTo, to);
    }
    views++;
    return address + from;
  }

  /** Returns whether that was the last view. */
  boolean removeView() {
    return --views == 0;
  }

  boolean contains(long pointer) {
    return pointer >= address && pointer <= address + MAX_BYTES;
  }

  /** Copies a range of the file into memory. */
  void load(long from, long to) {
    int start = Math.clamp(from, 0, loaded);
    int length = Math.clamp(to, start, loaded) - start;
    ByteBuffer range = memory.slice(start, length);
    file.inode.content().read(start, range);
    while (range.hasRemaining()) {
      range.put((byte) 0);
    }
    reported.put(start, memory, start, length);
  }

  void collectAll() {
    collect(0, MAX_BYTES);
  }

  /** Turns the stores in a range into writes, one for each run of changed sectors. */
  void collect(long from, long to) {
    int end =
        Math.clamp(
            Math.min(Math.ceilDiv(to, SECTOR_BYTES) * SECTOR_BYTES, file.size()), 0, writableTo);
    int next = Math.clamp(from / SECTOR_BYTES * SECTOR_BYTES, writableFrom, MAX_BYTES);
    while (next < end) {
      int unchanged = mismatch(next, end);
      if (unchanged < 0) {
        return;
      }
      int start = next + unchanged / SECTOR_BYTES * SECTOR_BYTES;
      next = start;
      do {
        next = Math.min(end, next + SECTOR_BYTES);
      } while (mismatch(next, Math.min(end, next + SECTOR_BYTES)) >= 0);
      reported.put(start, memory, start, next - start);
      cache.store(file.inode, start, memory.slice(start, next - start));
    }
  }

  private int mismatch(int from, int to) {
    return memory.slice(from, to - from).mismatch(reported.slice(from, to - from));
  }

  void free() {
    JdkInternals.reallocate(JdkInternals.unsafe(), allocation, 0);
  }
}
