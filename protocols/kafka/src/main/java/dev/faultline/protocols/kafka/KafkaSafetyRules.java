package dev.faultline.protocols.kafka;

/** The safety rules that Kafka has broken in a published bug. A flaw overrides one of them. */
public class KafkaSafetyRules {
  /**
   * KIP-101: a new follower keeps its whole log until the leader shows where they diverge. Its own
   * high watermark lags behind the leader's, so records above it may be committed.
   */
  public long offsetToKeepAsFollower(long logEndOffset, long highWatermark) {
    return logEndOffset;
  }

  /** KIP-966: after an unclean shutdown a replica may lack committed records. */
  public boolean staysEligibleAfterRestart(boolean shutDownCleanly) {
    return shutDownCleanly;
  }

  /** A replica that may lack committed records leads only if the operator has allowed it. */
  public boolean mayElectOutOfSync(boolean uncleanElectionEnabled) {
    return uncleanElectionEnabled;
  }

  /** KIP-890: a write that arrives after its transaction would hang, or join the next one. */
  public boolean mayAppendToTransaction(boolean isOngoing) {
    return isOngoing;
  }

  /** A consumer commits only records that the application has finished with. */
  public boolean commitsBeforeProcessing() {
    return false;
  }
}
