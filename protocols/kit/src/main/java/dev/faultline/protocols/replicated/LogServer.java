package dev.faultline.protocols.replicated;

import dev.faultline.node.Node;
import org.apiguardian.api.API;

/**
 * A server of a replicated log, embedded in an application. All servers share the {@link
 * StateMachine}, and the leader's {@link LeaderProgram} proposes operations on it.
 *
 * @param <M> the messages of the log's protocol
 */
@API(status = API.Status.STABLE)
public interface LogServer<M> extends Node<M> {
  /**
   * Proposes an operation. The state machine executes it once it is committed, in proposal order.
   * If the server loses leadership first, the operation may or may not be executed, independently
   * of earlier ones, because Multi-Paxos fills gaps with no-ops.
   *
   * @return false when the server does not lead
   */
  boolean propose(Object operation);
}
