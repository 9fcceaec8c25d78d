package dev.faultline.protocols.leaderless.config;

import dev.faultline.values.Spelled;

/** Cassandra's consistency levels: which replicas must respond to a request. */
public enum ConsistencyLevel {
  @Spelled("ANY")
  ANY,
  @Spelled("ONE")
  ONE,
  @Spelled("TWO")
  TWO,
  @Spelled("THREE")
  THREE,
  @Spelled("QUORUM")
  QUORUM,
  @Spelled("LOCAL_ONE")
  LOCAL_ONE,
  @Spelled("LOCAL_QUORUM")
  LOCAL_QUORUM,
  @Spelled("EACH_QUORUM")
  EACH_QUORUM,
  @Spelled("ALL")
  ALL;

  /** Returns whether only replicas in the coordinator's region count. */
  public boolean isLocal() {
    return this == LOCAL_ONE || this == LOCAL_QUORUM;
  }

  public boolean dependsOnRegions() {
    return isLocal() || this == EACH_QUORUM;
  }

  /** Returns the smallest replication factor with which the level can be met. */
  public int minReplicas() {
    return switch (this) {
      case TWO -> 2;
      case THREE -> 3;
      default -> 1;
    };
  }

  public void requireReadable(String setting) {
    if (this == ANY) {
      throw new IllegalArgumentException(
          setting
              + ": the consistency level ANY is allowed only for plain writes, not for operations that read");
    }
  }
}
