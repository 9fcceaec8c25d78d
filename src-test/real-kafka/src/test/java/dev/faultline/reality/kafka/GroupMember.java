package dev.faultline.reality.kafka;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.IntegerDeserializer;

/** A consumer in its own JVM, which processes a record by printing its number. */
public final class GroupMember implements AutoCloseable {
  private final Queue<Event> processed = new ConcurrentLinkedQueue<>();
  private final Jvm jvm;

  GroupMember(Cluster cluster, String topic, String protocol, String name) throws IOException {
    jvm =
        new Jvm(
            cluster.log(topic + "-" + name),
            GroupMember.class.getName(),
            cluster.bootstrapServers(),
            topic,
            protocol);
    Thread.ofPlatform()
        .daemon()
        .start(() -> jvm.output().map(Integer::parseInt).map(Event::now).forEach(processed::add));
  }

  /** Takes the bootstrap servers, the topic (also the group's name) and the group protocol. */
  public static void main(String[] arguments) {
    Map<String, Object> config =
        Map.of(
            "bootstrap.servers", arguments[0],
            "group.id", arguments[1],
            "group.protocol", arguments[2],
            "auto.offset.reset", "earliest");
    try (var consumer =
        new KafkaConsumer<>(config, new IntegerDeserializer(), new IntegerDeserializer())) {
      consumer.subscribe(List.of(arguments[1]));
      while (true) {
        consumer.poll(Duration.ofMillis(100)).forEach(record -> System.out.println(record.value()));
      }
    }
  }

  List<Event> processed() {
    return List.copyOf(processed);
  }

  void kill() {
    jvm.kill();
  }

  @Override
  public void close() {
    kill();
  }
}
