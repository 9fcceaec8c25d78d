package dev.faultline.network;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tracks who has sent to each container, so that the end of a process resets only their
 * connections. A rollout ends thousands of processes, and a broadcast for each would dominate the
 * run.
 */
final class ContainerConnectionTracker {

  /** By endpoint index: the indexes of the senders; null for an endpoint that is no container. */
  private final List<@Nullable BitSet> senders = new ArrayList<>();

  /** By endpoint index: when the last message that it has sent arrives. */
  private long[] lastArrivals = new long[16];

  void sent(Endpoint from, Endpoint to, long arrival) {
    BitSet known = to.index() < senders.size() ? senders.get(to.index()) : null;
    if (known != null) {
      known.set(from.index());
    }
    if (from.index() < lastArrivals.length) {
      lastArrivals[from.index()] = Math.max(lastArrivals[from.index()], arrival);
    }
  }

  void add(Endpoint container) {
    while (senders.size() < container.index()) {
      senders.add(null);
    }
    senders.add(new BitSet());
    if (container.index() >= lastArrivals.length) {
      lastArrivals = Arrays.copyOf(lastArrivals, 2 * container.index());
    }
  }

  /** Returns the indexes of the endpoints that have sent to a container since the last call. */
  BitSet takeSenders(Endpoint container) {
    return Objects.requireNonNull(senders.set(container.index(), new BitSet()));
  }

  long lastArrival(Endpoint container) {
    return lastArrivals[container.index()];
  }
}
