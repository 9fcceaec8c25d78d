package dev.faultline.protocols.leaderless.config;

/** What only some configurations promise. A scenario can require it of any configuration. */
public enum QuorumGuarantee {
  READS_SEE_WRITES,
  MONOTONIC_QUORUM_READS,
  NO_LOST_WRITES,
  NO_LOST_UPDATES,
  NO_RESURRECTION,
  REPLICAS_CONVERGE;

  public boolean needsQuiescence() {
    return this == NO_LOST_WRITES || this == NO_LOST_UPDATES || this == REPLICAS_CONVERGE;
  }
}
