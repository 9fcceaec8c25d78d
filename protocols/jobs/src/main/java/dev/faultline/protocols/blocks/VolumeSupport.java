package dev.faultline.protocols.blocks;

import dev.faultline.disk.Disk;
import dev.faultline.disk.SimulatedDisk;
import dev.faultline.node.UnsupportedContextException;

/** Gives access to volumes, which only the engine's own disks have. */
public final class VolumeSupport {
  private VolumeSupport() {}

  /**
   * @throws UnsupportedContextException for any other disk, such as that of an exhaustive search
   */
  public static SimulatedDisk require(Disk disk) {
    if (disk instanceof SimulatedDisk simulated) {
      return simulated;
    }
    throw new UnsupportedContextException("expected a whole disk, which can hold volumes");
  }
}
