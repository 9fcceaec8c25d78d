package dev.faultline.protocols.multipaxos;

public enum Role {
  FOLLOWER,
  CANDIDATE,
  LEADER,
  /** The server's disk lost synced data, so it no longer participates. */
  HALTED
}
