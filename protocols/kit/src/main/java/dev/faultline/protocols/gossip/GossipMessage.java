package dev.faultline.protocols.gossip;

import dev.faultline.values.NodeId;
import java.util.List;

/** The messages of failure detection. The gossiped application state has its own messages. */
public sealed interface GossipMessage {
  /** A SWIM message, which piggybacks the member statuses that its sender knows. */
  sealed interface Probing extends GossipMessage {
    List<Status> news();
  }

  /**
   * @param prober the origin of the probe: the sender, or the member that requested an indirect
   *     probe
   * @param probe a number that identifies the probe at its origin
   */
  record Ping(NodeId prober, long probe, List<Status> news) implements Probing {
    public Ping {
      news = List.copyOf(news);
    }
  }

  /** The response to a ping, which returns along the same path. */
  record Ack(NodeId prober, long probe, List<Status> news) implements Probing {
    public Ack {
      news = List.copyOf(news);
    }
  }

  /** Requests an indirect probe of a member that did not respond to the sender. */
  record PingRequest(NodeId target, long probe, List<Status> news) implements Probing {
    public PingRequest {
      news = List.copyOf(news);
    }
  }

  /** The highest heartbeat counter that the sender knows for each member. */
  record Beats(List<Beat> beats) implements GossipMessage {
    public Beats {
      beats = List.copyOf(beats);
    }
  }

  /** The heartbeat counter of a member: the number of its rounds. */
  record Beat(NodeId member, long count) {}

  /**
   * The gossiped status of a member.
   *
   * @param incarnation only the member itself increments it, to refute a suspicion
   */
  record Status(NodeId member, long incarnation, State state) {
    /**
     * Returns whether this status replaces the other. A higher incarnation wins; within one
     * incarnation, the worse state wins.
     */
    boolean overrides(Status other) {
      return incarnation != other.incarnation
          ? incarnation > other.incarnation
          : state.compareTo(other.state) > 0;
    }
  }

  /** The states of a member, from best to worst. */
  enum State {
    ALIVE,
    SUSPECT,
    DEAD
  }
}
