package dev.faultline.standin;

import dev.faultline.standin.support.ConfigurationError;
import java.io.IOException;
import java.io.Writer;
import java.net.InetAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;

/** Configures, formats and starts a single Kafka node, and creates its topics. */
final class KafkaBroker {
  private static final Pattern TOPIC = Pattern.compile("([\\w.-]+)(?::([1-9]\\d{0,3}))?");
  private static final Path DATA = Path.of("/data/kafka");
  private static final Path FORMATTED = Path.of("/data/kafka.formatted");
  private static final Path CONFIGURATION = Path.of("/tmp/server.properties");
  private static final String CLUSTER_ID = "ZmF1bHRsaW5lLWthZmthAA";

  private final Properties settings = new Properties();
  private final List<NewTopic> topics = new ArrayList<>();
  private final String address;

  KafkaBroker(int port, List<String> operands) throws IOException {
    String host = InetAddress.getLocalHost().getHostName();
    address = host + ":" + port;
    String controller = host + ":" + (port + 1);
    settings.put("process.roles", "broker,controller");
    settings.put("node.id", "1");
    settings.put("controller.quorum.voters", "1@" + controller);
    settings.put("controller.listener.names", "CONTROLLER");
    settings.put("listeners", "PLAINTEXT://" + address + ",CONTROLLER://" + controller);
    settings.put("log.dirs", DATA.toString());
    // A single node has no replica from which to recover records that were not synced.
    settings.put("log.flush.interval.messages", "1");
    for (String log :
        List.of("offsets.topic", "transaction.state.log", "share.coordinator.state.topic")) {
      settings.put(log + ".replication.factor", "1");
      settings.put(log + ".num.partitions", "1");
    }
    settings.put("transaction.state.log.min.isr", "1");
    settings.put("share.coordinator.state.topic.min.isr", "1");
    settings.put("group.initial.rebalance.delay.ms", "0");
    settings.put("log.cleaner.dedupe.buffer.size", "2097152");
    operands.forEach(this::add);
    // A client could otherwise create a listed topic first, with one partition.
    settings.putIfAbsent("auto.create.topics.enable", String.valueOf(topics.isEmpty()));
  }

  private void add(String operand) {
    String[] keyAndValue = operand.split("=", 2);
    Matcher topic = TOPIC.matcher(operand);
    if (keyAndValue.length == 2) {
      settings.put(keyAndValue[0], keyAndValue[1]);
    } else if (topic.matches()) {
      int partitions = topic.group(2) == null ? 1 : Integer.parseInt(topic.group(2));
      topics.add(new NewTopic(topic.group(1), partitions, (short) 1));
    } else {
      throw new ConfigurationError(
          "expected TOPIC, TOPIC:PARTITIONS or SETTING=VALUE, got '" + operand + "'");
    }
  }

  void start() throws IOException, InterruptedException {
    try (Writer out = Files.newBufferedWriter(CONFIGURATION)) {
      settings.store(out, null);
    }
    if (!Files.exists(FORMATTED)) {
      format();
    }
    new Thread(() -> kafka.Kafka.main(new String[] {CONFIGURATION.toString()}), "kafka").start();
    createTopics();
    System.out.println("ready to accept connections on " + address);
  }

  /** A power loss may have interrupted an earlier attempt, so a marker is written last. */
  private static void format() throws IOException {
    Files.createDirectories(DATA);
    for (Path file : files()) {
      Files.delete(file);
    }
    String[] format = {"format", "--cluster-id", CLUSTER_ID, "--config", CONFIGURATION.toString()};
    StorageTool.execute(format, System.out);
    for (Path file : files()) {
      sync(file);
    }
    sync(Files.createFile(FORMATTED));
  }

  private static List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(DATA)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  private static void sync(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      channel.force(true);
    }
  }

  private void createTopics() throws InterruptedException {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
      for (NewTopic topic : topics) {
        while (!tryToCreate(admin, topic)) {
          Thread.sleep(100);
        }
      }
    }
  }

  private static boolean tryToCreate(Admin admin, NewTopic topic) throws InterruptedException {
    try {
      admin.createTopics(List.of(topic)).all().get();
      return true;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof TopicExistsException) {
        return true;
      }
      if (e.getCause() instanceof RetriableException) {
        return false;
      }
      throw new ConfigurationError("cannot create the topic " + topic.name() + ": " + e.getCause());
    }
  }
}
