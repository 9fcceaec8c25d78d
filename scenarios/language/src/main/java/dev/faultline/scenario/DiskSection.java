package dev.faultline.scenario;

import dev.faultline.disk.DiskSettings;
import dev.faultline.random.Distribution;
import dev.faultline.values.About;
import dev.faultline.values.Share;

/** The YAML keys of the disk settings, which apply to all servers. */
public record DiskSection(
    @About("The latency of a disk sync (fsync).") Distribution sync,
    @About("Share of unsynced writes that a crash corrupts, rather than keeps or loses.")
        Share damage,
    @About("Whether a crash may keep a later unsynced record but lose an earlier one.")
        boolean holes,
    @About("Whether reads detect corruption; if false, they return a wrong value.")
        boolean checksums) {
  public static DiskSection of(DiskSettings settings) {
    return new DiskSection(
        settings.sync(), settings.damage(), settings.holes(), settings.checksums());
  }

  public DiskSettings settings() {
    return new DiskSettings(sync, damage, holes, checksums);
  }
}
