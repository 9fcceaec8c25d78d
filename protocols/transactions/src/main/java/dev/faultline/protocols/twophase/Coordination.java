package dev.faultline.protocols.twophase;

/** Who coordinates. */
public enum Coordination {
  /** One server, always the same. While it is down, nobody decides. */
  ALONE,
  /** One of several servers, which keep the decisions in a log by Raft. */
  RAFT,
  /** The same by Multi-Paxos. */
  MULTI_PAXOS
}
