package dev.faultline.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.kafka.config.KafkaConfig;
import dev.faultline.sweep.Grid;
import dev.faultline.sweep.Variation;
import java.util.List;
import org.junit.jupiter.api.Test;

class SweepTest {
  @Test
  void sweepsNameTheWholeKey() {
    Grid grid =
        new Grid(List.of(new Variation("system.config.producer.linger.ms=1,2")))
            .withKeysOf(KafkaConfig.DEFAULT);
    assertThat(grid.name(grid.axes().getFirst())).isEqualTo("linger.ms");
  }
}
