package dev.faultline.disk;

import dev.faultline.random.Distribution;
import dev.faultline.values.Share;
import java.time.Duration;
import org.apiguardian.api.API;

/**
 * The disk settings of a run.
 *
 * @param sync the duration of a sync
 * @param damage the probability that a crash tears an unsynced write instead of keeping or losing
 *     it
 * @param holes whether a crash can keep a later unsynced record and lose an earlier one
 * @param checksums whether reads detect damage; if not, they return a corrupted value
 */
@API(status = API.Status.STABLE)
public record DiskSettings(Distribution sync, Share damage, boolean holes, boolean checksums) {
  /** Syncs take 0.5 ms, and a crash tears an unsynced write with a probability of 10%. */
  public static final DiskSettings DEFAULT =
      new DiskSettings(
          new Distribution.Constant(Duration.ofNanos(500_000)), new Share(0.1), false, true);
}
