package dev.faultline.protocols.paxos;

/** A write-ahead log record: one change to a server's persistent state. */
sealed interface WalRecord {
  /** A proposer starts a new incarnation. */
  record NewLife(long life) implements WalRecord {}

  /** An acceptor promised or accepted. */
  record NewState(String key, AcceptorState state) implements WalRecord {}
}
