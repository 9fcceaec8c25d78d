package dev.faultline.program.storage;

import static dev.faultline.program.storage.FileVolume.SECTOR_BYTES;

import dev.faultline.values.Share;
import java.nio.ByteBuffer;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/** Damages the files on a disk, and their clean copies in the page cache. */
record BitRotInjector(FileTree durable, FileTree cached) {

  /** Flips a bit in a share of the sectors that have data. Configured files are not data. */
  boolean damage(Share share, RandomGenerator random) {
    boolean damagedAny = false;
    for (Inode file : durable.inodes()) {
      if (file.modifiedNanos != Inode.INSTALLED_NANOS) {
        for (long sector : sectorsOf(file.content())) {
          if (random.nextDouble() < share.value()) {
            long start = sector * SECTOR_BYTES;
            flip(
                file,
                random.nextLong(start, Math.min(start + SECTOR_BYTES, file.content().size())),
                1 << random.nextInt(Byte.SIZE));
            damagedAny = true;
          }
        }
      }
    }
    return damagedAny;
  }

  private static long[] sectorsOf(SparseBytes content) {
    return content.extents.entrySet().stream()
        .filter(extent -> !extent.getValue().data().isEmpty())
        .flatMapToLong(extent ->
            LongStream.rangeClosed(
                extent.getKey() / SECTOR_BYTES,
                (extent.getKey() + extent.getValue().data().length() - 1) / SECTOR_BYTES))
        .distinct()
        .toArray();
  }

  private void flip(Inode file, long offset, int mask) {
    int original = byteAt(file, offset);
    String flipped = Character.toString(original ^ mask);
    file.content().write(offset, 1, flipped);
    cached
        .find(file.number())
        .filter(copy -> byteAt(copy, offset) == original)
        .ifPresent(copy -> copy.content().write(offset, 1, flipped));
  }

  private static int byteAt(Inode file, long offset) {
    ByteBuffer one = ByteBuffer.allocate(1);
    return file.content().read(offset, one) == 1 ? Byte.toUnsignedInt(one.get(0)) : -1;
  }
}
