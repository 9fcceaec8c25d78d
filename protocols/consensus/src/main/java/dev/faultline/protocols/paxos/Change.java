package dev.faultline.protocols.paxos;

/** A change of a server's persistent state, as its disk keeps it. */
sealed interface Change {
  /** A proposer starts a life. */
  record NewLife(long life) implements Change {}

  /** An acceptor promised or accepted. */
  record NewState(String key, AcceptorState state) implements Change {}
}
