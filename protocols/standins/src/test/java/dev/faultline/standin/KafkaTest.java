package dev.faultline.standin;

import static dev.faultline.standin.StandInRuns.client;
import static dev.faultline.standin.StandInRuns.finalCheck;

import dev.faultline.program.ClientAdapter;
import dev.faultline.program.FinalCheck;
import dev.faultline.program.HistoryEntry;
import dev.faultline.service.CustomOperation;
import dev.faultline.testkit.scenario.Scenarios;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nightly")
class KafkaTest {

  @Test
  void acknowledgedRecordsSurviveAPowerLossAndReachAConsumerGroup() {
    Scenarios.runPassing(
        StandInRuns.of(
            Kafka.class,
            "duration=8s",
            "system.config.args=['orders:2']",
            client(Producing.class),
            finalCheck(Consuming.class),
            "workload={service: custom, clients: 1, rate: 10/s, timeout: 15s}",
            "faults=[{at: 6s, for: 500ms, crash: {target: n1}}]"));
  }

  public static final class Producing implements ClientAdapter<CustomOperation, String> {
    private final KafkaProducer<String, String> producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", "n1:9092", "request.timeout.ms", 2000),
            new StringSerializer(),
            new StringSerializer());

    public Producing(List<String> servers) {}

    @Override
    public String invoke(CustomOperation operation) throws Exception {
      String id = operation.requestId();
      return producer.send(new ProducerRecord<>("orders", id, id)).get().toString();
    }
  }

  public record Consuming(List<String> servers) implements FinalCheck<CustomOperation, String> {
    @Override
    public void check(List<HistoryEntry<CustomOperation, String>> history) {
      Map<String, Object> settings =
          Map.of("bootstrap.servers", "n1:9092", "group.id", "g", "auto.offset.reset", "earliest");
      try (var consumer =
          new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
        consumer.subscribe(List.of("orders"));
        List<String> consumed = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
          consumer.poll(Duration.ofSeconds(1)).forEach(record -> consumed.add(record.value()));
        }
        assert consumer.assignment().size() == 2 : consumer.assignment();
        for (var entry : history) {
          assert !entry.isOk()
                  || Collections.frequency(consumed, entry.operation().requestId()) == 1
              : entry;
        }
      }
    }
  }
}
