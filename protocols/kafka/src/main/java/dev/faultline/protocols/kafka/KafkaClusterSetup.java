package dev.faultline.protocols.kafka;

import dev.faultline.protocols.kafka.config.BrokerConfig;
import dev.faultline.protocols.kafka.config.KafkaConfig;
import dev.faultline.protocols.kafka.config.ResolvedClusterConfig;
import dev.faultline.protocols.kafka.metadata.ClusterLayout;

/** What all nodes of a cluster are started with. */
public record KafkaClusterSetup(ClusterLayout layout, KafkaSafetyRules rules) {
  public ResolvedClusterConfig plan() {
    return layout.plan();
  }

  public KafkaConfig config() {
    return plan().config();
  }

  public BrokerConfig broker() {
    return config().broker();
  }
}
