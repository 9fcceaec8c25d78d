package dev.faultline.simulation;

import dev.faultline.random.SeededRandom;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The configuration of a {@link ProgramSystem}, as far as campaigns need to know it. */
public interface ProgramSettings {

  /** Returns the time before which campaigns inject no fault. */
  Duration startsWithin();

  /** Returns how many servers may be down at once, if the user has limited that. */
  Optional<Integer> maxDown();

  /** Returns the longest time for which a preempted thread does not run. */
  Duration preemptionDelay();

  /** Returns a copy with random values for the settings that explore races, except those stated. */
  Record vary(Collection<String> stated, SeededRandom random);

  /**
   * Returns the files and folders of this machine that the settings name, as entries of a class
   * path.
   */
  List<String> inputs();
}
