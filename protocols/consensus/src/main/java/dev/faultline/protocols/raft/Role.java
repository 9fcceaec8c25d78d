package dev.faultline.protocols.raft;

/** What a server is (figure 4 of the paper). */
public enum Role {
  FOLLOWER,
  /** Asks whether it would be elected (dissertation, section 9.6). */
  PRE_CANDIDATE,
  CANDIDATE,
  LEADER,
  /** Its disk lost what it had promised to keep: it takes no part any more. */
  HALTED
}
