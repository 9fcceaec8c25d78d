package dev.faultline.program.fs;

import static dev.faultline.program.storage.FileVolume.SECTOR_BYTES;

import dev.faultline.program.bridge.DirtySectors;
import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.RealMachineAccess;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;

/**
 * The beginning of a file in native memory. Only the sectors that have been stored to are compared
 * with the file, and only those and the ones with data take memory.
 */
final class MappedFile {

  /** The address space of a file, reserved at once because views must not move when it grows. */
  static final int MAX_BYTES = DirtySectors.REGION_BYTES;

  /** Leaves room for the alignment. */
  private static final long RESERVED_BYTES = 2L * MAX_BYTES;

  final OpenFile file;
  private final PageCache cache;
  private final long allocation;
  private final long address;
  private final ByteBuffer memory;
  private final ByteBuffer sector = ByteBuffer.allocate(SECTOR_BYTES);
  private final BitSet dirty = new BitSet();
  private int loaded;
  private int writableTo;
  private int views;

  MappedFile(PageCache cache, OpenFile file) throws IOException {
    this.cache = cache;
    this.file = file;
    this.allocation = RealMachineAccess.call(MappedFile::reserveZeros);
    this.address = Math.ceilDiv(allocation, MAX_BYTES) * MAX_BYTES;
    this.memory = JdkInternals.memory(address, MAX_BYTES);
    DirtySectors.track(address, dirty);
  }

  private static long reserveZeros() throws IOException {
    try (FileInputStream zeros = new FileInputStream("/dev/zero")) {
      return JdkInternals.map(zeros.getFD(), MmapInterceptors.PRIVATE, 0, RESERVED_BYTES, false);
    }
  }

  /** Returns the address of a new view. */
  long addView(int from, int to, boolean isWritable) {
    if (to > loaded) {
      file.inode.content().readData(loaded, memory.slice(loaded, to - loaded));
      dirty.clear(Math.ceilDiv(loaded, SECTOR_BYTES), Math.ceilDiv(to, SECTOR_BYTES));
      loaded = to;
    }
    if (isWritable) {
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
    JdkInternals.fill(JdkInternals.unsafe(), address + start, length, (byte) 0);
    file.inode.content().readData(start, memory.slice(start, length));
  }

  void collectAll() {
    if (!dirty.isEmpty()) {
      collect(0, MAX_BYTES);
    }
  }

  /** Turns the stores in a range into writes, one for each run of changed sectors. */
  void collect(long from, long to) {
    int end =
        Math.clamp(
            Math.min(Math.ceilDiv(to, SECTOR_BYTES) * SECTOR_BYTES, file.size()), 0, writableTo);
    int first = Math.clamp(from, 0, MAX_BYTES) / SECTOR_BYTES;
    for (int next = dirty.nextSetBit(first);
        next >= 0 && next * SECTOR_BYTES < end;
        next = dirty.nextSetBit(next + 1)) {
      int start = next * SECTOR_BYTES;
      while (dirty.get(next) && hasChanged(next * SECTOR_BYTES, end)) {
        next++;
      }
      int length = Math.min(end, next * SECTOR_BYTES) - start;
      if (length > 0) {
        cache.store(file.inode, start, memory.slice(start, length));
      }
    }
    // Stores beyond the end of the file count once a later write has extended it.
    int clean = end == writableTo ? Math.ceilDiv(end, SECTOR_BYTES) : end / SECTOR_BYTES;
    dirty.clear(first, Math.max(first, clean));
  }

  private boolean hasChanged(int start, int end) {
    if (start >= end) {
      return false;
    }
    int length = Math.min(SECTOR_BYTES, end - start);
    file.inode.content().read(start, sector.clear().limit(length));
    return !sector.flip().equals(memory.slice(start, length));
  }

  void free() {
    DirtySectors.track(address, null);
    RealMachineAccess.call(() -> JdkInternals.unmap(allocation, RESERVED_BYTES));
  }
}
