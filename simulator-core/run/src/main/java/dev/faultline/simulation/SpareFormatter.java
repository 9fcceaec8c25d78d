package dev.faultline.simulation;

import dev.faultline.disk.Disk;
import org.apiguardian.api.API;

/** A {@link Deployment} that formats the disks of spares too, to tell them from lost disks. */
@API(status = API.Status.STABLE)
public interface SpareFormatter {
  /** See {@link Deployment#format}. */
  void formatSpare(Disk disk);
}
