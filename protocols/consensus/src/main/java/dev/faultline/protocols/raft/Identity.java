package dev.faultline.protocols.raft;

import dev.faultline.disk.Cell;
import dev.faultline.disk.Disk;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import java.util.random.RandomGenerator;

/**
 * What a disk was when it was new.
 *
 * @param disk tells it from other disks of the same server: see {@link Member}
 * @param initial the members that the system started with; {@link Configuration#NONE} on a disk
 *     that was blank
 */
public record Identity(long disk, Configuration initial) {
  private static final long MOST = 1L << 32;

  /** Where a disk keeps it. */
  static Cell<Identity> cell(Disk disk) {
    return disk.cell("identity");
  }

  /** Prepares the disk of an initial member. */
  public static void format(Disk disk, Configuration initial) {
    cell(disk).write(new Identity(Member.FORMATTED, initial));
  }

  /** Of a disk that nobody has formatted. */
  static Identity ofBlankDisk(RandomGenerator random) {
    return new Identity(random.nextLong(1, MOST), Configuration.NONE);
  }
}
