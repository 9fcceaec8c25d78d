package dev.faultline.simulation;

import dev.faultline.fault.Effect;
import dev.faultline.random.SeededRandom;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import org.apiguardian.api.API;

/**
 * A configuration record whose settings depend on each other too much to be varied one by one.
 * Campaigns ask it for a whole configuration instead, and draw no upgrade. Its methods are called
 * from several threads, and must depend only on the record and their arguments.
 */
@API(status = API.Status.STABLE)
public interface RandomizableConfig {
  /** Returns the timeout to which campaigns scale latencies, faults, load and duration. */
  Duration timeScale();

  /** Returns the longest time per message at which periodic traffic alone overloads no server. */
  Duration maxServiceTime();

  /**
   * Draws a record of the same class that is valid for these servers. It keeps the names that a
   * scenario's faults may refer to. If the protocol rejects it, the campaign draws again, and stops
   * with an error if it rejects them all.
   */
  Record draw(List<NodeId> servers, SeededRandom random);

  /** Returns the numbers of keys to draw from, if the few that cause conflicts are too few. */
  @API(status = API.Status.INTERNAL)
  default List<Integer> keyCounts() {
    return List.of();
  }

  /** Returns the servers of a seed: the given ones, perhaps followed by an optional tier. */
  default List<NodeId> drawServers(List<NodeId> servers, SeededRandom random) {
    return servers;
  }

  /**
   * Draws faults within the budget that a campaign adds to its own, each once and for several time
   * scales. Most of its own faults end before a timeout of seconds notices them.
   */
  default List<Effect> drawLongFaults(List<NodeId> servers, SeededRandom random) {
    return List.of();
  }

  /**
   * Returns the regions that it refers to. If the scenario has no failure domains, a campaign
   * declares these and spreads the servers evenly over them.
   */
  default List<String> regions() {
    return List.of();
  }

  /** Returns the share of the usual run length that campaigns draw; less for costly systems. */
  @API(status = API.Status.INTERNAL)
  default double runLengthShare() {
    return 1;
  }

  /**
   * Returns whether an operation takes about the whole time scale, so that runs need few of them.
   */
  @API(status = API.Status.INTERNAL)
  default boolean hasLongOperations() {
    return false;
  }
}
