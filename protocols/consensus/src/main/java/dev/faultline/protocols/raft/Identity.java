package dev.faultline.protocols.raft;

import dev.faultline.disk.Cell;
import dev.faultline.disk.Disk;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import java.util.random.RandomGenerator;

/**
 * The identity that is written to a disk when it is formatted.
 *
 * @param disk the ID that distinguishes it from other disks of the server; see {@link Member}
 * @param initial the initial configuration, or {@link Configuration#NONE} if the disk was blank
 */
public record Identity(long disk, Configuration initial) {
  private static final long DISK_ID_BOUND = 1L << 32;

  static Cell<Identity> cell(Disk disk) {
    return disk.cell("identity");
  }

  /** Prepares the disk of an initial member. */
  public static void format(Disk disk, Configuration initial) {
    cell(disk).write(new Identity(Member.FORMATTED, initial));
  }

  /** Returns a random identity for an unformatted disk. */
  static Identity ofBlankDisk(RandomGenerator random) {
    return new Identity(random.nextLong(1, DISK_ID_BOUND), Configuration.NONE);
  }
}
