package dev.faultline.protocols.mqtt;

import dev.faultline.values.NodeId;
import java.util.List;

/** What all nodes of one deployment know from the start. */
public record MqttSetup(
    MqttConfig config, MqttRules rules, NodeId broker, List<NodeId> subscribers) {
  public MqttSetup {
    subscribers = List.copyOf(subscribers);
  }
}
