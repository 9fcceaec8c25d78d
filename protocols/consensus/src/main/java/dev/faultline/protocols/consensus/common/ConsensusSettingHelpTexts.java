package dev.faultline.protocols.consensus.common;

/** The help texts of the settings that Raft and Multi-Paxos have in common. */
public final class ConsensusSettingHelpTexts {
  public static final String HEARTBEAT =
      "The interval between a leader's heartbeats; above 0 and below the minimum election"
          + " timeout.";
  public static final String CLIENT_RETRY =
      "How long a client waits for a response before it tries another server; above 0. On a"
          + " slow network the default is three round trips.";
  public static final String SNAPSHOT_CHUNK =
      "The maximum number of keys and sessions in one snapshot chunk; at least 1.";
  public static final String SESSIONS =
      "The maximum number of client sessions; the least recently used one is evicted. 0 for no limit.";
  public static final String READS =
      "How a leader confirms its leadership before it serves a read: index waits for a"
          + " quorum, lease relies on bounded clock drift.";
  public static final String CLOCK_ERROR =
      "The maximum clock drift that leases allow for; at least 0% and below 100%.";
  public static final String FOLLOWER_READS =
      "Whether any server serves reads, after asking the leader for a read index.";

  private ConsensusSettingHelpTexts() {}
}
