package dev.faultline.campaign.likelihood;

import dev.faultline.random.Decision;
import dev.faultline.random.EventFork;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** What the search for jumps knows of a failing run: its events, and the outcomes of its forks. */
interface ForkSampler {
  /** Returns the last event that can contribute to the violation. */
  long lastEvent();

  /** Returns the virtual time of an event, in nanoseconds. */
  long time(long event);

  /** Returns the kinds of decision that an event may have drawn. */
  List<Decision> decisions(long event);

  /** Returns about how many more forks the budget covers. */
  long remaining();

  /**
   * Runs one future for each list of forks.
   *
   * @return the indexes of those that fail; empty if the budget does not cover all of them
   */
  Optional<BitSet> failing(List<List<EventFork>> futures);
}
