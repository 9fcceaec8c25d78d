package dev.faultline.protocols.kafka.config;

import dev.faultline.values.AcceptedConfigKeys;
import dev.faultline.values.PropertyKeyCatalog;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the section to which one of Kafka's keys belongs. */
enum KafkaConfigKeyCatalog implements PropertyKeyCatalog {
  BROKER("broker", BrokerConfig.class),
  PRODUCER("producer", ProducerConfig.class),
  CONSUMER("consumer", ConsumerConfig.class),
  TOPIC("topics.NAME", TopicConfig.class),
  GROUP("groups.NAME.consumer", ConsumerOverrides.class);

  private final String path;
  private final Class<? extends Record> type;

  KafkaConfigKeyCatalog(String path, Class<? extends Record> type) {
    this.path = path;
    this.type = type;
  }

  @Override
  public Optional<String> placeOf(String key) {
    List<String> places =
        others()
            .filter(other ->
                other.simulates(key)
                    || AcceptedConfigKeys.of(other.type).ignoredKeys().contains(key))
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

  private Stream<KafkaConfigKeyCatalog> others() {
    return Stream.of(BROKER, PRODUCER, CONSUMER, TOPIC).filter(other -> other != this);
  }

  private boolean simulates(String key) {
    return AcceptedConfigKeys.of(type).components().containsKey(key);
  }
}
