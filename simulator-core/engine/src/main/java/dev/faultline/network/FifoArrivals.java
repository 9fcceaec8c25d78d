package dev.faultline.network;

import dev.faultline.engine.Engine;
import java.util.HashMap;
import java.util.Map;

/**
 * The arrival time of the last message on each link that keeps its messages in order. A link is
 * forgotten some time after that message has arrived, so memory follows the messages in flight and
 * not the pairs of nodes.
 */
final class FifoArrivals {
  private static final int MIN_SWEEP_SIZE = 1024;

  private final Engine engine;

  /** The order of iteration has no effect. */
  private final Map<Long, Long> byLink = new HashMap<>();

  private int sweepSize = MIN_SWEEP_SIZE;
  private long latest;

  FifoArrivals(Engine engine) {
    this.engine = engine;
  }

  /** Adds a message that is due now or later, and returns when it arrives behind the others. */
  long add(long link, long due) {
    if (byLink.size() >= sweepSize) {
      byLink.values().removeIf(arrival -> arrival <= engine.now());
      sweepSize = Math.max(MIN_SWEEP_SIZE, 2 * byLink.size());
    }
    latest = Math.max(latest, due);
    return byLink.merge(link, due, Math::max);
  }

  /** Returns the latest arrival on any link; 0 if there was none. */
  long latest() {
    return latest;
  }
}
