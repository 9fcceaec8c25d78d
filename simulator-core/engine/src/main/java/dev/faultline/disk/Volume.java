package dev.faultline.disk;

import dev.faultline.values.Share;
import java.util.random.RandomGenerator;

/**
 * A part of a {@link SimulatedDisk} that has its own page cache, such as a file system. Its writes
 * survive the exit of a process without becoming durable, and a sync covers only those that it
 * names.
 */
public interface Volume {

  /** Simulates a power loss, and returns how many unsynced writes were lost or torn. */
  int crash(RandomGenerator random);

  /** Damages each durable write with this probability, and returns whether any was damaged. */
  boolean rot(Share share, RandomGenerator random);
}
