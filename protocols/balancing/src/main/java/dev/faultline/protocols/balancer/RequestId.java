package dev.faultline.protocols.balancer;

import dev.faultline.values.NodeId;

/**
 * Identifies a request end to end.
 *
 * @param session identifies the client's incarnation
 * @param number counts from 1 in each session
 */
public record RequestId(NodeId client, int session, long number) {
  @Override
  public String toString() {
    return client + "#" + number;
  }
}
