package dev.faultline.simulation;

import dev.faultline.disk.Disk;

/** A {@link Deployment} that formats the disks of spares too, to tell them from lost disks. */
public interface SpareFormatter {
  /** See {@link Deployment#format}. */
  void formatSpare(Disk disk);
}
