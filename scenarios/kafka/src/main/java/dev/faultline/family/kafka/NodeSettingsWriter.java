package dev.faultline.family.kafka;

import dev.faultline.family.kafka.guest.NodeSettings;
import dev.faultline.protocols.kafka.config.BrokerConfig;
import dev.faultline.protocols.kafka.config.ConsumerConfig;
import dev.faultline.protocols.kafka.config.KafkaConfig;
import dev.faultline.protocols.kafka.config.ProducerConfig;
import dev.faultline.protocols.kafka.config.ResolvedClusterConfig;
import dev.faultline.protocols.kafka.config.ResolvedConsumerGroup;
import dev.faultline.protocols.kafka.config.ResolvedTopicConfig;
import dev.faultline.protocols.kafka.metadata.ClusterLayout;
import dev.faultline.random.RandomValues;
import dev.faultline.random.Sampler;
import dev.faultline.simulation.capability.FinalChecker;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Translates the settings of the model into the {@link NodeSettings} of each node. */
final class NodeSettingsWriter {
  private static final int BROKER_PORT = 9092;
  private static final int CONTROLLER_PORT = 9093;

  /** Controllers are numbered after any broker. */
  private static final int CONTROLLER_IDS = 1000;

  private static final int PROCESSING_QUANTILES = 200;

  /** These keys of the model are set when the storage is formatted. */
  private static final List<String> FEATURES =
      List.of("eligible.leader.replicas.version", "transaction.version");

  /** These save the memory and time of the simulation, and change nothing that clients see. */
  private static final Map<String, String> SMALL_SERVER =
      Map.of("log.index.size.max.bytes", "1048576", "log.cleaner.dedupe.buffer.size", "2097152");

  private final ClusterLayout layout;
  private final ResolvedClusterConfig plan;
  private final KafkaConfig config;
  private final List<NodeId> downAtStart;
  private final TopicAssignments assignments;

  NodeSettingsWriter(ClusterLayout layout, List<NodeId> downAtStart) {
    this.downAtStart = downAtStart;
    this.layout = layout;
    this.plan = layout.plan();
    this.config = plan.config();
    this.assignments = new TopicAssignments(layout);
  }

  static int id(NodeId server) {
    int number = Integer.parseInt(server.name().substring(1));
    return server.name().charAt(0) == ResolvedClusterConfig.BROKERS.letter()
        ? number
        : CONTROLLER_IDS + number;
  }

  /** Returns the file of each server, each of these clients and the audit, by its path. */
  SortedMap<String, String> files(List<NodeId> clients) {
    SortedMap<String, String> files = new TreeMap<>();
    BiConsumer<NodeId, Map<String, String>> add =
        (node, entries) -> {
          entries.putAll(common());
          files.put(
              String.format(Locale.ROOT, NodeSettings.FILE, node), KafkaProperties.file(entries));
        };
    Stream.concat(plan.brokers().stream(), plan.controllers().stream())
        .forEach(node -> add.accept(node, server(node)));
    plan.groups()
        .forEach(group -> group.members().forEach(node -> add.accept(node, consumer(node, group))));
    clients.forEach(node -> add.accept(node, client(node)));
    add.accept(FinalChecker.NODE, audit());
    return files;
  }

  /** Returns the options of {@code kafka-storage.sh}; the default levels depend on the release. */
  List<String> featureOptions() {
    return List.of(
        "--feature",
            "eligible.leader.replicas.version=" + config.broker().eligibleLeaderReplicasVersion(),
        "--feature", "transaction.version=" + config.broker().transactionVersion());
  }

  private Map<String, String> common() {
    Map<String, String> entries = new TreeMap<>();
    entries.put(
        NodeSettings.BOOTSTRAP_SERVERS,
        joined(plan.brokers(), broker -> broker + ":" + BROKER_PORT));
    entries.put(NodeSettings.RECORD_BYTES, Integer.toString(config.recordBytes()));
    userTopics()
        .forEach(topic ->
            entries.put(
                NodeSettings.PARTITIONS + topic.name(), Integer.toString(topic.partitions())));
    return entries;
  }

  private Map<String, String> server(NodeId node) {
    Map<String, String> server = new TreeMap<>(SMALL_SERVER);
    server.putAll(KafkaProperties.stated(config.broker(), BrokerConfig.DEFAULT));
    FEATURES.forEach(server::remove);
    List<String> roles = new ArrayList<>();
    List<String> listeners = new ArrayList<>();
    if (plan.brokers().contains(node)) {
      roles.add("broker");
      listeners.add("PLAINTEXT://" + node + ":" + BROKER_PORT);
    }
    if (plan.controllers().contains(node)) {
      roles.add("controller");
      listeners.add("CONTROLLER://" + node + ":" + CONTROLLER_PORT);
    }
    server.put("process.roles", String.join(",", roles));
    server.put("listeners", String.join(",", listeners));
    server.put("node.id", Integer.toString(id(node)));
    server.put("controller.listener.names", "CONTROLLER");
    server.put(
        "controller.quorum.voters",
        joined(plan.controllers(), each -> id(each) + "@" + each + ":" + CONTROLLER_PORT));
    server.put("log.dirs", "/data");
    server.put("auto.create.topics.enable", "false");
    server.put("offsets.topic.num.partitions", Integer.toString(assignments.offsetsPartitions()));
    server.put("transaction.state.log.num.partitions", Integer.toString(plan.brokers().size()));
    Map<String, String> entries = prefixed(NodeSettings.SERVER, server);
    if (node.equals(plan.brokers().getFirst())) {
      entries.putAll(assignments.entries());
      entries.putAll(topicsOfGroups(this::startsAtOffsetZero));
    }
    return entries;
  }

  /** As in the model, a group is new only if it states a reset and none of its members starts. */
  private boolean startsAtOffsetZero(ResolvedConsumerGroup group) {
    return !group.consumer().resetsAbsentOffsets() || !downAtStart.containsAll(group.members());
  }

  private Map<String, String> client(NodeId node) {
    Map<String, String> entries = producer(node, config.producer());
    entries.put(NodeSettings.TOPICS, joined(plan.inputs(), ResolvedTopicConfig::name));
    entries.put(
        NodeSettings.COMMIT_INTERVAL_NANOS, Long.toString(config.commitInterval().toNanos()));
    entries.put(NodeSettings.ABORTS, Double.toString(config.aborts().value()));
    return entries;
  }

  private static Map<String, String> producer(NodeId node, ProducerConfig settings) {
    Map<String, String> producer = KafkaProperties.stated(settings, ProducerConfig.DEFAULT);
    producer.computeIfPresent("transactional.id", (key, prefix) -> prefix + "-" + node);
    return prefixed(NodeSettings.PRODUCER, producer);
  }

  private Map<String, String> consumer(NodeId node, ResolvedConsumerGroup group) {
    Map<String, String> consumer = KafkaProperties.stated(group.consumer(), ConsumerConfig.DEFAULT);
    consumer.remove("springAckMode");
    consumer.put("group.id", group.name());
    // The assignors order members by ids that begin with this.
    consumer.put("client.id", node.name());
    consumer.computeIfPresent("group.instance.id", (key, prefix) -> prefix + "-" + node);
    Map<String, String> entries = prefixed(NodeSettings.CONSUMER, consumer);
    entries.put(NodeSettings.TOPICS, group.topic().name());
    entries.put(NodeSettings.ASYNC, Boolean.toString(group.async()));
    entries.put(
        NodeSettings.PROCESSING_NANOS,
        quantiles(group).mapToObj(Long::toString).collect(Collectors.joining(",")));
    group
        .output()
        .ifPresent(output -> {
          entries.put(NodeSettings.OUTPUT, output.name());
          int first = layout.partitions(group.topic().name()).getFirst().id();
          entries.put(NodeSettings.OUTPUT_SHIFT, Integer.toString(first));
          entries.putAll(producer(node, group.producer()));
        });
    return entries;
  }

  private static LongStream quantiles(ResolvedConsumerGroup group) {
    Sampler time = group.processing().sampler();
    return IntStream.range(0, PROCESSING_QUANTILES)
        .mapToLong(i -> time.sample(RandomValues.atQuantile((i + 0.5) / PROCESSING_QUANTILES)));
  }

  private Map<String, String> audit() {
    Map<String, String> entries = topicsOfGroups(group -> true);
    entries.put(NodeSettings.TOPICS, joined(userTopics(), ResolvedTopicConfig::name));
    plan.groups().stream()
        .filter(ResolvedConsumerGroup::async)
        .forEach(group ->
            entries.put(
                NodeSettings.ASYNC_NANOS + group.name(),
                Long.toString(quantiles(group).max().orElseThrow())));
    return entries;
  }

  private Map<String, String> topicsOfGroups(Predicate<ResolvedConsumerGroup> isIncluded) {
    Map<String, String> entries = new TreeMap<>();
    plan.groups().stream()
        .filter(isIncluded)
        .forEach(group -> entries.put(NodeSettings.GROUP + group.name(), group.topic().name()));
    return entries;
  }

  private List<ResolvedTopicConfig> userTopics() {
    return plan.topics().stream().filter(topic -> !topic.isInternal()).toList();
  }

  private static Map<String, String> prefixed(String prefix, Map<String, String> properties) {
    Map<String, String> entries = new TreeMap<>();
    properties.forEach((key, value) -> entries.put(prefix + key, value));
    return entries;
  }

  private static <T> String joined(List<T> items, Function<T, String> text) {
    return items.stream().map(text).collect(Collectors.joining(","));
  }
}
