package com.example.vr;

import dev.faultline.values.About;
import java.time.Duration;

/** The settings of {@code vr}. */
public record VrConfig(
    @About("The interval between the primary's heartbeats, and between retransmissions.")
        Duration heartbeat,
    @About("How long a replica waits for a primary before it starts the next view.")
        Duration viewChangeTimeout,
    @About("How long a client waits before it tries the next replica.") Duration clientRetry) {
  public VrConfig {
    requirePositive("heartbeat", heartbeat);
    requirePositive("viewChangeTimeout", viewChangeTimeout);
    requirePositive("clientRetry", clientRetry);
  }

  private static void requirePositive(String name, Duration value) {
    if (!value.isPositive()) {
      throw new IllegalArgumentException(name + " must be positive, got " + value);
    }
  }
}
