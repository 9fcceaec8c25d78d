package dev.faultline.protocols.kafka;

import dev.faultline.protocols.kafka.config.BrokerConfig;
import dev.faultline.protocols.kafka.config.ClusterPlan;
import dev.faultline.protocols.kafka.config.KafkaConfig;
import dev.faultline.protocols.kafka.metadata.ClusterLayout;

/** What all nodes of a cluster are started with. */
public record Setup(ClusterLayout layout, KafkaRules rules) {
  public ClusterPlan plan() {
    return layout.plan();
  }

  public KafkaConfig config() {
    return plan().config();
  }

  public BrokerConfig broker() {
    return config().broker();
  }
}
