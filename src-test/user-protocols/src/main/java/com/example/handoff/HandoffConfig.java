package com.example.handoff;

import dev.faultline.values.About;

/** The settings of {@code handoff}. */
public record HandoffConfig(
    @About("The number of shards; at least 1.") int shards,
    @About("How many changes a node logs between two snapshots; 0 for none.") int compactEvery) {
  public HandoffConfig {
    if (shards < 1) {
      throw new IllegalArgumentException("shards must be at least 1, got " + shards);
    }
    if (compactEvery < 0) {
      throw new IllegalArgumentException("compactEvery must not be negative, got " + compactEvery);
    }
  }
}
