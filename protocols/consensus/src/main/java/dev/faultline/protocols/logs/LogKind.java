package dev.faultline.protocols.logs;

/** The protocols that can keep a log for another system. */
public enum LogKind {
  RAFT,
  MULTI_PAXOS
}
