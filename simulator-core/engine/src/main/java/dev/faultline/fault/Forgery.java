package dev.faultline.fault;

import dev.faultline.values.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/**
 * One way in which a traitor can falsify the messages of a protocol. All traitors of a run share
 * one instance, so it may keep state, such as old messages to replay.
 *
 * @param <M> the messages of the protocol
 */
@API(status = API.Status.STABLE)
@FunctionalInterface
public interface Forgery<M> {
  /**
   * Returns the messages to send in place of one; just that one if the forgery does not apply.
   *
   * @param traitors every server that has become a traitor so far, including {@code from}. They
   *     collude, so a forgery may use the signing keys of these servers, and of no others
   */
  List<M> forge(M message, NodeId from, NodeId to, List<NodeId> traitors);
}
