package dev.faultline.protocols.multipaxos;

/** What a server is. */
public enum Role {
  FOLLOWER,
  CANDIDATE,
  LEADER,
  /** Its disk lost what it had promised to keep: it takes no part any more. */
  HALTED
}
