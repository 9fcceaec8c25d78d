package dev.faultline.protocols.kafka.config;

import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Divides the consumers among the groups, and derives the client settings of each group. */
record ConsumerGroupResolver(KafkaConfig config, TopicDataflowGraph graph) {
  static final String DEFAULT_GROUP = "app";

  List<ResolvedConsumerGroup> plan(List<NodeId> consumers) {
    if (config.groups().isEmpty()) {
      String name = config.consumer().groupId().orElse(DEFAULT_GROUP);
      return consumers.isEmpty() ? List.of() : List.of(plan(name, GroupConfig.DEFAULT, consumers));
    }
    Collection<GroupConfig> groups = config.groups().values();
    long stated = groups.stream().mapToLong(group -> group.members().orElse(0)).sum();
    int unsized = (int) groups.stream().filter(group -> group.members().isEmpty()).count();
    if (stated + unsized > consumers.size() || (unsized == 0 && stated < consumers.size())) {
      throw new IllegalArgumentException(
          "groups: the members add up to "
              + (unsized > 0 ? "at least " : "")
              + (stated + unsized)
              + ", but system.nodes.consumers is "
              + consumers.size());
    }
    List<ResolvedConsumerGroup> plans = new ArrayList<>();
    int shared = consumers.size() - (int) stated;
    int next = 0;
    for (Map.Entry<String, GroupConfig> group : config.groups().entrySet()) {
      int size = group.getValue().members().orElse(0);
      if (size == 0) {
        size = Math.ceilDiv(shared, unsized);
        shared -= size;
        unsized--;
      }
      plans.add(plan(group.getKey(), group.getValue(), consumers.subList(next, next + size)));
      next += size;
    }
    return plans;
  }

  private ResolvedConsumerGroup plan(String name, GroupConfig group, List<NodeId> members) {
    ConsumerConfig consumer = consumer(name, group.consumer());
    return new ResolvedConsumerGroup(
        name,
        group.topic().map(graph::topic).orElseGet(() -> graph.inputs().getFirst()),
        members,
        group.processing(),
        group.async(),
        group.output().map(graph::topic),
        group.exactlyOnce(),
        group.exactlyOnce() ? exactlyOnceConsumer(name, consumer) : consumer,
        group.exactlyOnce()
            ? exactlyOnceProducer(name)
            : SettingsBuilder.from(config.producer()).clear("transactional.id").build());
  }

  private ConsumerConfig consumer(String group, ConsumerOverrides overrides) {
    String path = "groups." + group + ".consumer.";
    ConsumerConfig consumer;
    try {
      consumer = overrides.applyTo(config.consumer());
    } catch (IllegalArgumentException refused) {
      throw new IllegalArgumentException(path + refused.getMessage(), refused);
    }
    if (consumer.groupProtocol() == GroupProtocol.CLASSIC) {
      KafkaConfigLimits.within(
          (overrides.sessionTimeout().isPresent() ? path : "consumer.") + "session.timeout.ms",
          consumer.sessionTimeout(),
          "group.*.session.timeout.ms",
          config.broker().groupMinSessionTimeout(),
          config.broker().groupMaxSessionTimeout());
    }
    return consumer;
  }

  private static ConsumerConfig exactlyOnceConsumer(String group, ConsumerConfig consumer) {
    if (consumer.statedAutoCommit().orElse(false)) {
      throw contradiction(group, "the consumer's enable.auto.commit=true");
    }
    if (consumer.isolationLevel().isPresent() && !consumer.readsCommitted()) {
      throw contradiction(group, "the consumer's isolation.level=read_uncommitted");
    }
    return SettingsBuilder.from(consumer)
        .set("enable.auto.commit", false)
        .set("isolation.level", IsolationLevel.READ_COMMITTED)
        .build();
  }

  private ProducerConfig exactlyOnceProducer(String group) {
    ProducerConfig producer = config.producer();
    Optional<String> conflict = producer.idempotenceConflict();
    if (conflict.isPresent()) {
      throw contradiction(group, "the producer's " + conflict.get());
    }
    return SettingsBuilder.from(producer)
        .set("transactional.id", producer.transactionalId().orElse(group))
        .build();
  }

  private static IllegalArgumentException contradiction(String group, String setting) {
    return new IllegalArgumentException(
        "groups." + group + ".exactlyOnce: cannot be combined with " + setting);
  }
}
