package dev.faultline.protocols.balancer;

import dev.faultline.values.NodeId;

/**
 * Names a request from its client to its server.
 *
 * @param session tells the lives of the client apart
 * @param number from 1 in each session
 */
public record RequestId(NodeId client, int session, long number) {
  @Override
  public String toString() {
    return client + "#" + number;
  }
}
