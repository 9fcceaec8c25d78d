package dev.faultline.network;

import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The messages that wait for bandwidth. They queue at their sender, and are lost if it crashes. */
final class SendQueues {
  /** Returned instead of a departure time when the queue is full. */
  static final long OVERFLOW = -1;

  private final Map<NodeId, Sender> senders = new HashMap<>();
  private final Set<Long> unsent = new HashSet<>();
  private final Map<NodeId, NetworkInterface> interfaces = new HashMap<>();
  private final Map<String, NetworkInterface> uplinks = new HashMap<>();
  private final Placement placement;

  private record NetworkInterface(BandwidthQueue egress, BandwidthQueue ingress) {
    NetworkInterface(Bandwidth bandwidth) {
      this(new BandwidthQueue(bandwidth), new BandwidthQueue(bandwidth));
    }
  }

  private record Queued(long number, long departure) {}

  private static final class Sender {
    private final Map<NodeId, BandwidthQueue> links = new HashMap<>();
    private final ArrayDeque<Queued> queued = new ArrayDeque<>();
  }

  SendQueues(Placement placement) {
    this.placement = placement;
  }

  /**
   * Returns the queues that a message passes: those of its link, of the two regions, and of the
   * network interfaces and rack uplinks at both ends.
   *
   * @param reaches whether the message gets as far as the receiver's interface
   */
  List<BandwidthQueue> along(Endpoint from, Endpoint to, Route route, boolean reaches) {
    List<BandwidthQueue> path = new ArrayList<>(4);
    Bandwidth ofLink = route.bandwidth();
    if (ofLink != null) {
      path.add(
          sender(from.id()).links.computeIfAbsent(to.id(), first -> new BandwidthQueue(ofLink)));
    }
    if (route.trunk() != null) {
      path.add(route.trunk());
    }
    Bandwidth ofNode = route.nodeBandwidth();
    if (ofNode != null && !machine(from).equals(machine(to))) {
      path.add(interfaceOf(from, ofNode).egress());
      if (reaches) {
        path.add(interfaceOf(to, ofNode).ingress());
      }
    }
    Bandwidth ofRack = route.rackBandwidth();
    if (ofRack != null) {
      addUplinks(rack(from), rack(to), ofRack, reaches, path);
    }
    return path;
  }

  private void addUplinks(
      String from, String to, Bandwidth bandwidth, boolean reaches, List<BandwidthQueue> path) {
    if (from.equals(to)) {
      return;
    }
    if (!from.isEmpty()) {
      path.add(uplink(from, bandwidth).egress());
    }
    if (!to.isEmpty() && reaches) {
      path.add(uplink(to, bandwidth).ingress());
    }
  }

  private NetworkInterface uplink(String rack, Bandwidth bandwidth) {
    return uplinks.computeIfAbsent(rack, first -> new NetworkInterface(bandwidth));
  }

  private String rack(Endpoint node) {
    return placement.locality(machine(node)).rack();
  }

  private Sender sender(NodeId node) {
    return senders.computeIfAbsent(node, first -> new Sender());
  }

  private NetworkInterface interfaceOf(Endpoint node, Bandwidth bandwidth) {
    return interfaces.computeIfAbsent(machine(node), first -> new NetworkInterface(bandwidth));
  }

  /** Containers use the network interface of their host. */
  private static NodeId machine(Endpoint node) {
    Endpoint host = node.host();
    return host == null ? node.id() : host.id();
  }

  /**
   * Queues a message for transmission. It is in all queues of its path at the same time, as its
   * packets would be, so the slowest decides when it leaves.
   *
   * @return when its last byte has left, in virtual nanoseconds, or {@link #OVERFLOW}
   */
  long departure(NodeId from, List<BandwidthQueue> path, long number, long bytes, long now) {
    for (BandwidthQueue queue : path) {
      if (queue.isFull(now)) {
        return OVERFLOW;
      }
    }
    long departure = now;
    for (BandwidthQueue queue : path) {
      departure = Math.max(departure, queue.enqueue(bytes, now));
    }
    Sender sender = sender(from);
    while (!sender.queued.isEmpty() && sender.queued.getFirst().departure() <= now) {
      sender.queued.removeFirst();
    }
    sender.queued.add(new Queued(number, departure));
    return departure;
  }

  /** Drops a crashed node's queued messages; their time in the queues of others stays reserved. */
  void stopped(NodeId node, long now) {
    interfaces.remove(node);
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
