package dev.faultline.protocols.balancer;

import dev.faultline.values.NodeId;

/** Identifies a request end to end: by client, incarnation id, and sequence number from 1. */
public record RequestId(NodeId client, int session, long number) {
  @Override
  public String toString() {
    return client + "#" + number;
  }
}
