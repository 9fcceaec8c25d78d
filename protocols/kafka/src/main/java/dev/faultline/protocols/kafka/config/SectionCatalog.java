package dev.faultline.protocols.kafka.config;

import dev.faultline.values.PropertyCatalog;
import dev.faultline.values.RecordShape;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Kafka's keys for each section, including those that the model does not simulate. */
enum SectionCatalog implements PropertyCatalog {
  BROKER("broker", BrokerConfig.class),
  PRODUCER("producer", ProducerConfig.class),
  CONSUMER("consumer", ConsumerConfig.class),
  TOPIC("topics.NAME", TopicConfig.class),
  GROUP("groups.NAME.consumer", ConsumerOverrides.class);

  private static final List<String> BROKER_KEYS =
      BROKER.withoutEffect(
          KafkaKeys.BROKER, KafkaKeys.COMMON, KafkaKeys.FORMER_BROKER, KafkaKeys.AUTHORIZER);
  private static final List<String> PRODUCER_KEYS =
      PRODUCER.withoutEffect(
          KafkaKeys.PRODUCER, KafkaKeys.CLIENT, KafkaKeys.COMMON, KafkaKeys.FORMER_CLIENT);
  private static final List<String> GROUP_KEYS =
      GROUP.withoutEffect(
          KafkaKeys.CONSUMER, KafkaKeys.CLIENT, KafkaKeys.COMMON, KafkaKeys.FORMER_CLIENT);
  private static final List<String> CONSUMER_KEYS =
      CONSUMER.withoutEffect(String.join(" ", GROUP_KEYS));
  private static final List<String> TOPIC_KEYS =
      TOPIC.withoutEffect(KafkaKeys.TOPIC, KafkaKeys.FORMER_TOPIC);

  private final String path;
  private final Class<? extends Record> type;

  SectionCatalog(String path, Class<? extends Record> type) {
    this.path = path;
    this.type = type;
  }

  @Override
  public List<String> ignoredKeys() {
    return switch (this) {
      case BROKER -> BROKER_KEYS;
      case PRODUCER -> PRODUCER_KEYS;
      case CONSUMER -> CONSUMER_KEYS;
      case TOPIC -> TOPIC_KEYS;
      case GROUP -> GROUP_KEYS;
    };
  }

  @Override
  public List<String> ignoredPrefixes() {
    return switch (this) {
      case BROKER ->
          List.of(
              "listener.name.",
              "config.providers.",
              "metrics.context.",
              "rsm.config.",
              "rlmm.config.",
              "zookeeper.",
              "password.encoder.");
      case PRODUCER, CONSUMER, GROUP -> List.of("config.providers.", "metrics.context.");
      case TOPIC -> List.of();
    };
  }

  @Override
  public Optional<String> placeOf(String key) {
    List<String> places =
        others()
            .filter(other -> other.simulates(key) || other.ignoredKeys().contains(key))
            .map(other -> "system.config." + other.path)
            .toList();
    return places.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "in "
                + String.join(" or ", places)
                + counterpart(key).map(own -> "; did you mean '" + own + "'?").orElse(""));
  }

  @Override
  public boolean hasEffectElsewhere(String key) {
    return others().anyMatch(other -> other.simulates(key));
  }

  /** Returns this section's name for a setting that brokers and topics name differently. */
  private Optional<String> counterpart(String key) {
    return Stream.of(
            "log." + key, "num." + key, "default." + key, key.substring(key.indexOf('.') + 1))
        .filter(this::simulates)
        .findFirst();
  }

  private Stream<SectionCatalog> others() {
    return Stream.of(BROKER, PRODUCER, CONSUMER, TOPIC).filter(other -> other != this);
  }

  private boolean simulates(String key) {
    RecordShape shape = RecordShape.of(type);
    return IntStream.range(0, shape.size()).mapToObj(shape::key).anyMatch(key::equals);
  }

  private List<String> withoutEffect(String... lists) {
    return Stream.of(String.join(" ", lists).split("\\s+")).filter(key -> !simulates(key)).toList();
  }
}
