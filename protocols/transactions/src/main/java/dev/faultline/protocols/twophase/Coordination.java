package dev.faultline.protocols.twophase;

/** How the coordinator is deployed. */
public enum Coordination {
  /** A single fixed server. While it is down, no transaction is decided. */
  ALONE,
  /** The leader of several servers that replicate the decisions with Raft. */
  RAFT,
  /** The leader of several servers that replicate the decisions with Multi-Paxos. */
  MULTI_PAXOS
}
