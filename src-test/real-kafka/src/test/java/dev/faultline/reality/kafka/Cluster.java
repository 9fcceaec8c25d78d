package dev.faultline.reality.kafka;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.IntegerDeserializer;

/** A KRaft controller (node 0) and three brokers (nodes 1 to 3), each in its own JVM. */
final class Cluster implements AutoCloseable {
  /** The replicas of every partition, the leader first. */
  private static final List<Integer> BROKERS = List.of(1, 2, 3);

  private static final String HOST = "127.0.0.1";
  private static final String CONFIG =
      """
      node.id=%d
      process.roles=%s
      listeners=%s://%s
      controller.listener.names=CONTROLLER
      controller.quorum.voters=0@%s
      log.dirs=%s
      min.insync.replicas=2
      """;

  private final Path folder;
  private final List<String> addresses;
  private final Map<Integer, Jvm> nodes = new TreeMap<>();

  Cluster(Path folder) throws IOException {
    this.folder = Files.createDirectories(folder);
    addresses = freeAddresses(BROKERS.size() + 1);
  }

  /** Keeps each port bound until all are chosen, so that they differ. */
  private static List<String> freeAddresses(int count) throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(HOST))) {
      List<String> free = count == 1 ? new ArrayList<>() : freeAddresses(count - 1);
      free.add(HOST + ":" + socket.getLocalPort());
      return free;
    }
  }

  /** Formats and starts all nodes, and waits until the brokers are unfenced. */
  void start() throws Exception {
    String clusterId = Uuid.randomUuid().toString();
    for (int id = 0; id < addresses.size(); id++) {
      format(id, clusterId);
      start(id);
    }
    try (Admin admin = Admin.create(clientConfig())) {
      Wait.until(
          "all brokers are up",
          () -> admin.describeCluster().nodes().get().size() == BROKERS.size());
    }
  }

  void start(int id) throws IOException {
    nodes.put(id, new Jvm(log("node-" + id), "kafka.Kafka", config(id).toString()));
  }

  private void format(int id, String clusterId) throws Exception {
    Files.writeString(
        config(id),
        CONFIG.formatted(
            id,
            id == 0 ? "controller" : "broker",
            id == 0 ? "CONTROLLER" : "PLAINTEXT",
            addresses.get(id),
            addresses.getFirst(),
            folder.resolve("data-" + id)));
    Path log = log("node-" + id);
    String[] arguments = {"format", "-t", clusterId, "-c", config(id).toString()};
    try (Jvm tool = new Jvm(log, "kafka.tools.StorageTool", arguments)) {
      if (tool.awaitExit() != 0) {
        throw new IOException("formatting failed, see " + log);
      }
    }
  }

  private Path config(int id) {
    return folder.resolve("node-" + id + ".properties");
  }

  Path log(String name) {
    return folder.resolve(name + ".log");
  }

  Jvm broker(int id) {
    return nodes.get(id);
  }

  String bootstrapServers() {
    return String.join(",", addresses.subList(1, addresses.size()));
  }

  Map<String, Object> clientConfig() {
    return Map.of("bootstrap.servers", bootstrapServers());
  }

  void createTopic(String topic, int partitions) throws Exception {
    Map<Integer, List<Integer>> replicas = new TreeMap<>();
    for (int partition = 0; partition < partitions; partition++) {
      replicas.put(partition, BROKERS);
    }
    try (Admin admin = Admin.create(clientConfig())) {
      admin.createTopics(List.of(new NewTopic(topic, replicas))).all().get();
    }
  }

  void deleteTopic(String topic) throws Exception {
    try (Admin admin = Admin.create(clientConfig())) {
      admin.deleteTopics(List.of(topic)).all().get();
    }
  }

  void awaitInSync(String topic) throws Exception {
    try (Admin admin = Admin.create(clientConfig())) {
      Wait.until(
          "all replicas of " + topic + " are in sync",
          () ->
              admin
                  .describeTopics(List.of(topic))
                  .allTopicNames()
                  .get()
                  .get(topic)
                  .partitions()
                  .stream()
                  .allMatch(partition -> partition.isr().size() == BROKERS.size()));
    }
  }

  /** The numbers of all records in a topic of one partition. */
  List<Integer> read(String topic) throws Exception {
    TopicPartition partition = new TopicPartition(topic, 0);
    List<Integer> numbers = new ArrayList<>();
    try (var consumer =
        new KafkaConsumer<>(clientConfig(), new IntegerDeserializer(), new IntegerDeserializer())) {
      consumer.assign(List.of(partition));
      consumer.seek(partition, 0);
      long end = consumer.endOffsets(List.of(partition)).get(partition);
      Wait.until(
          topic + " is read",
          () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> numbers.add(record.value()));
            return consumer.position(partition) >= end;
          });
    }
    return numbers;
  }

  @Override
  public void close() {
    nodes.values().forEach(Jvm::kill);
  }
}
