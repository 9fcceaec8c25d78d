package dev.faultline.protocols.gossip;

import dev.faultline.values.NodeId;
import java.util.List;

/** Keeps a {@link MembershipView} true. */
interface MembershipProtocol {
  /** A life begins. */
  void start();

  /**
   * A round begins.
   *
   * @param peers those whom this member gossips to in it
   */
  void round(List<NodeId> peers);

  void receive(NodeId from, GossipMessage message);
}
