package dev.faultline.protocols.blocks;

import dev.faultline.disk.Disk;
import dev.faultline.disk.Stored;
import dev.faultline.disk.Volume;
import dev.faultline.values.Share;
import java.util.random.RandomGenerator;

/** What a node finds on its disk when it starts. */
public enum DiskStateAtStart {
  /** The state before the run, in which the cluster is already in service. */
  FIRST,
  /** A disk that is new or has been wiped. */
  BLANK,
  RESTART;

  private static final String MARKER = "VERSION";

  /** Remembers without a sync that the disk is in use, so that a run has no startup delay. */
  private static final class InUse implements Volume {
    private boolean started;

    @Override
    public int crash(RandomGenerator random) {
      return 0;
    }

    @Override
    public boolean rot(Share share, RandomGenerator random) {
      return false;
    }
  }

  public static void format(Disk disk) {
    disk.cell(MARKER).write(true);
  }

  /** Returns whether the disk is the one from before the run. */
  public static boolean isFormatted(Disk disk) {
    return !(disk.cell(MARKER).read() instanceof Stored.Empty);
  }

  /** Classifies and records a start; call it once in each incarnation. */
  public static DiskStateAtStart next(Disk disk) {
    InUse volume =
        VolumeSupport.require(disk).volume(MARKER, InUse.class, (settings, time) -> new InUse());
    DiskStateAtStart boot = volume.started ? RESTART : isFormatted(disk) ? FIRST : BLANK;
    volume.started = true;
    return boot;
  }
}
