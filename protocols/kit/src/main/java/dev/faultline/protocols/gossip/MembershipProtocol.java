package dev.faultline.protocols.gossip;

import dev.faultline.values.NodeId;
import java.util.List;

/** A failure detector that keeps a {@link MembershipView} up to date. */
interface MembershipProtocol {
  void start();

  /**
   * Starts a gossip round.
   *
   * @param peers the members that this member gossips to in this round
   */
  void round(List<NodeId> peers);

  void receive(NodeId from, GossipMessage message);
}
