package dev.faultline.protocols.raft;

/** The role of a server (figure 4 of the paper). */
public enum Role {
  FOLLOWER,
  /** The server is running a pre-vote (dissertation, section 9.6). */
  PRE_CANDIDATE,
  CANDIDATE,
  LEADER,
  /** The server's disk lost synced data, so it no longer participates. */
  HALTED
}
