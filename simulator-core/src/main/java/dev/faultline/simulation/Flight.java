package dev.faultline.simulation;

import dev.faultline.values.NodeId;
import org.apiguardian.api.API;

/**
 * A message on its way.
 *
 * @param arrives virtual nanoseconds
 * @param number tells apart flights of the same time; in the order of sending
 * @param sent the number of the message, as traces give it; a copy has that of its original
 * @param event the number of the event that sent it; 0 when it was sent between events
 */
@API(status = API.Status.STABLE)
public record Flight(
    NodeId from, NodeId to, Object message, long arrives, long number, long sent, long event) {
  /** One whose sending nobody looks for. */
  public Flight(NodeId from, NodeId to, Object message, long arrives, long number) {
    this(from, to, message, arrives, number, 0, 0);
  }
}
