package dev.faultline.protocols.logs;

/** The protocols that can provide an embedded replicated log. */
public enum LogKind {
  RAFT,
  MULTI_PAXOS
}
