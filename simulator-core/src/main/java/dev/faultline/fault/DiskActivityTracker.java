package dev.faultline.fault;

import dev.faultline.disk.SimulatedDisk;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Tracks whether a disk fault affected any disk operation while it lasted, to detect faults that
 * had no effect.
 */
final class DiskActivityTracker {
  private final List<SimulatedDisk> disks;
  private final ToLongFunction<SimulatedDisk> disturbed;
  private final long before;
  private boolean over;
  private boolean touched;

  /**
   * Starts tracking the given disks.
   *
   * @param disturbed counts the disk operations that the fault affects
   */
  DiskActivityTracker(List<SimulatedDisk> disks, ToLongFunction<SimulatedDisk> disturbed) {
    this.disks = disks;
    this.disturbed = disturbed;
    this.before = count();
  }

  private long count() {
    return disks.stream().mapToLong(disturbed).sum();
  }

  /** Stops tracking because the fault has ended. */
  void over() {
    touched = isTouched();
    over = true;
  }

  boolean isTouched() {
    return over ? touched : count() > before;
  }
}
