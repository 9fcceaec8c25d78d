package dev.faultline.protocols.kafka.producer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartitionerTest {
  /** The values come from {@code Utils.murmur2} and {@code toPositive} in kafka-clients 4.3.0. */
  @ParameterizedTest
  @CsvSource({
    "'', 275646681, 2",
    "a, -1563381124, 5",
    "k1, 1684045097, 0",
    "k10, 655378078, 5",
    "k100, 2090019968, 1",
    "order-12345, -1747359319, 3",
    "é€ü, -839421698, 6"
  })
  void agreesWithTheJavaProducer(String key, int hash, int partitionOfSeven) {
    assertThat(Partitioner.murmur2(key.getBytes(StandardCharsets.UTF_8))).isEqualTo(hash);
    assertThat(Partitioner.partition(key, 7)).isEqualTo(partitionOfSeven);
  }
}
