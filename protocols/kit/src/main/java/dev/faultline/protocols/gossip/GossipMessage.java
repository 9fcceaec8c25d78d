package dev.faultline.protocols.gossip;

import dev.faultline.values.NodeId;
import java.util.List;

/** What members send to find out who is up. What they gossip about has messages of its own. */
public sealed interface GossipMessage {
  /** Of SWIM; each carries what its sender has heard of members. */
  sealed interface Probing extends GossipMessage {
    List<Status> news();
  }

  /**
   * @param prober who wants to know: the sender, or one that asked the sender to try
   * @param probe tells the prober's probes apart
   */
  record Ping(NodeId prober, long probe, List<Status> news) implements Probing {
    public Ping {
      news = List.copyOf(news);
    }
  }

  /** Goes back the way that the ping came. */
  record Ack(NodeId prober, long probe, List<Status> news) implements Probing {
    public Ack {
      news = List.copyOf(news);
    }
  }

  /** The sender got no answer from a member; the way from here may be better. */
  record PingRequest(NodeId target, long probe, List<Status> news) implements Probing {
    public PingRequest {
      news = List.copyOf(news);
    }
  }

  /** The greatest heartbeat of each member that the sender has heard of. */
  record Beats(List<Beat> beats) implements GossipMessage {
    public Beats {
      beats = List.copyOf(beats);
    }
  }

  /** How many rounds a member has lived. */
  record Beat(NodeId member, long count) {}

  /**
   * What is said of a member.
   *
   * @param incarnation only the member itself raises it, to refute what is said
   */
  record Status(NodeId member, long incarnation, State state) {
    /** Later incarnations go before earlier ones, and within one bad news before good. */
    boolean overrides(Status other) {
      return incarnation != other.incarnation
          ? incarnation > other.incarnation
          : state.compareTo(other.state) > 0;
    }
  }

  /** From good to bad. */
  enum State {
    ALIVE,
    SUSPECT,
    DEAD
  }
}
