package dev.faultline.protocols.replicated;

import dev.faultline.node.Node;
import org.apiguardian.api.API;

/**
 * A server of a replicated log, for a program on the same machine that stands on the log: the
 * {@link StateMachine} is what all servers share, and one {@link LeaderProgram} acts on it.
 *
 * @param <M> the messages of the log's protocol
 */
@API(status = API.Status.STABLE)
public interface LogServer<M> extends Node<M> {
  /**
   * Adds an operation of the program's own to the log. The state machine executes it once it is
   * decided, and what was added first comes first. If the server loses the lead before, it may or
   * may not be executed, whatever becomes of those before it: Multi-Paxos fills gaps with nothing.
   *
   * @return false when the server does not lead
   */
  boolean propose(Object operation);
}
