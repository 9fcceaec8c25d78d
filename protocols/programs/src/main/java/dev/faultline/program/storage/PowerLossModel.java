package dev.faultline.program.storage;

import static dev.faultline.program.storage.FileVolume.PAGE_BYTES;
import static dev.faultline.program.storage.FileVolume.SECTOR_BYTES;

import dev.faultline.program.wire.FileChange;
import dev.faultline.values.Share;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Decides which unsynced changes had reached the disk when the power failed. */
record PowerLossModel(FileTree disk, Share damage, RandomGenerator random) {

  /** Keeps the first changes and may tear the next; returns how many are lost or torn. */
  int keepPrefix(List<FileChange> changes) {
    int survivors = random.nextInt(changes.size() + 1);
    changes.subList(0, survivors).forEach(disk::apply);
    if (survivors < changes.size()
        && changes.get(survivors) instanceof FileChange.Write write
        && tears()) {
      long first = write.offset() / SECTOR_BYTES + 1;
      long last = (end(write) - 1) / SECTOR_BYTES;
      if (first <= last) {
        keep(write, write.offset(), random.nextLong(first, last + 1) * SECTOR_BYTES);
      }
    }
    return changes.size() - survivors;
  }

  /**
   * Keeps each page of a file, or each sector if pages tear, as it was at some moment; returns how
   * many changes are lost or torn. A write never survives without an earlier one to the same block,
   * or without an earlier truncation.
   */
  int keepBlocks(List<FileChange> changes) {
    int blockBytes = tears() ? SECTOR_BYTES : PAGE_BYTES;
    int committed = random.nextInt(changes.size() + 1);
    Map<Long, Integer> writtenAt = new HashMap<>();
    int survivors = 0;
    for (int i = 0; i < changes.size(); i++) {
      boolean isWhole = true;
      if (changes.get(i) instanceof FileChange.Write write) {
        for (long block = write.offset() / blockBytes * blockBytes;
            block < end(write);
            block += blockBytes) {
          if (i < writtenAt.computeIfAbsent(block, first -> random.nextInt(changes.size() + 1))) {
            keep(write, Math.max(block, write.offset()), Math.min(block + blockBytes, end(write)));
          } else {
            isWhole = false;
          }
        }
      } else if (i < committed) {
        disk.apply(changes.get(i));
      } else {
        break;
      }
      survivors += isWhole ? 1 : 0;
    }
    return changes.size() - survivors;
  }

  private boolean tears() {
    return random.nextDouble() < damage.value();
  }

  private void keep(FileChange.Write write, long from, long to) {
    SparseBytes.Extent part =
        new SparseBytes.Extent(write.length(), write.data())
            .slice((int) (from - write.offset()), (int) (to - write.offset()));
    disk.apply(
        new FileChange.Write(write.inode(), from, part.length(), part.data(), write.epochNanos()));
  }

  private static long end(FileChange.Write write) {
    return write.offset() + write.length();
  }
}
