package com.example.chain;

import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.values.About;
import dev.faultline.values.Inline;
import java.time.Duration;

/** The settings of {@code chain}. */
public record ChainConfig(
    @About("The interval between heartbeats, and between retransmissions.") Duration heartbeat,
    @About("How long after a confirmed heartbeat the tail may answer reads.") Duration lease,
    @About("The silence after which the master removes a server.") Duration failureTimeout,
    @Inline SharedSettings shared) {
  public ChainConfig {
    if (!heartbeat.isPositive()) {
      throw new IllegalArgumentException("heartbeat must be positive");
    }
  }
}
