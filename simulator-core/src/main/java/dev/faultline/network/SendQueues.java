package dev.faultline.network;

import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The messages that wait for bandwidth. They queue at their sender, and are lost if it crashes. */
final class SendQueues {
  /** Returned instead of a departure time when the queue is full. */
  static final long OVERFLOW = -1;

  private final Map<NodeId, Sender> senders = new HashMap<>();
  private final Set<Long> unsent = new HashSet<>();

  private record Queued(long number, long departure) {}

  private static final class Sender {
    private final Map<NodeId, BandwidthQueue> links = new HashMap<>();
    private final ArrayDeque<Queued> queued = new ArrayDeque<>();
  }

  /**
   * Queues a message for transmission. It uses the bandwidth of its own link and the bandwidth
   * shared between regions at the same time, so the slower of the two decides when it leaves.
   *
   * @return when its last byte has left, in virtual nanoseconds, or {@link #OVERFLOW}
   */
  long departure(NodeId from, NodeId to, Route route, long number, long bytes, long now) {
    Sender sender = senders.computeIfAbsent(from, first -> new Sender());
    Bandwidth bandwidth = route.bandwidth();
    BandwidthQueue own =
        bandwidth == null
            ? null
            : sender.links.computeIfAbsent(to, first -> new BandwidthQueue(bandwidth));
    BandwidthQueue trunk = route.trunk();
    if ((own != null && own.isFull(now)) || (trunk != null && trunk.isFull(now))) {
      return OVERFLOW;
    }
    long departure =
        Math.max(
            own == null ? now : own.enqueue(bytes, now),
            trunk == null ? now : trunk.enqueue(bytes, now));
    while (!sender.queued.isEmpty() && sender.queued.getFirst().departure() <= now) {
      sender.queued.removeFirst();
    }
    sender.queued.add(new Queued(number, departure));
    return departure;
  }

  /** Drops a crashed node's queued messages; their time on an inter-region link stays reserved. */
  void stopped(NodeId node, long now) {
    Sender sender = senders.remove(node);
    if (sender != null) {
      sender.queued.stream()
          .filter(each -> each.departure() > now)
          .forEach(each -> unsent.add(each.number()));
    }
  }

  boolean hasUnsent() {
    return !unsent.isEmpty();
  }

  /** Returns whether the sender of a message went down before the message had left. */
  boolean isUnsent(long number) {
    return hasUnsent() && unsent.contains(number);
  }
}
