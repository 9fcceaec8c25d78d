package dev.faultline.schedule;

import dev.faultline.network.NamedMessage;
import dev.faultline.values.NodeId;

/**
 * Selects a message in flight.
 *
 * @param nth from 1, among those in flight with this type, sender and receiver, in sending order
 */
public record MessageSelector(String type, NodeId from, NodeId to, int nth) {
  public boolean matches(NodeId sender, NodeId receiver, Object content) {
    return from.equals(sender)
        && to.equals(receiver)
        && type.equals(NamedMessage.typeNameOf(content));
  }

  @Override
  public String toString() {
    return type + (nth == 1 ? "" : " number " + nth) + " from " + from + " to " + to;
  }
}
