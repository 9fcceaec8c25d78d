package dev.faultline.family.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.family.kafka.guest.RecordEvent;
import dev.faultline.family.kafka.guest.RecordEvent.Step;
import dev.faultline.figures.MetricValue;
import dev.faultline.protocols.kafka.system.KafkaDeployment;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.trace.LogLine;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordEventCollectorTest {
  private final RecordEventCollector collector =
      new RecordEventCollector(
          new ScenarioLoader(TestKafka.PROTOCOLS)
              .parse("{ duration: 10s, system: { protocol: kafka } }", "test.yaml", List.of())
              .prepare(TestKafka.PROTOCOLS)
              .deployment()
              .capability(KafkaDeployment.class)
              .orElseThrow()
              .setup()
              .plan(),
          0,
          Long.MAX_VALUE);

  @ParameterizedTest
  @CsvSource({"0, 2, false", "1, 1, true"})
  void lossesAreALowerBoundOnceRecordsHaveExpired(long logStart, double lost, boolean isBound) {
    log(Step.ACKNOWLEDGED, 0, 0);
    log(Step.ACKNOWLEDGED, 1, 1);
    log(Step.LOG_START, logStart, 0);
    log(Step.LOG_END, logStart, 0);

    MetricValue value = collector.measure(0).value(collector.lostWrites().name()).orElseThrow();

    assertThat(value.knownAmount()).contains(lost);
    assertThat(value.isLowerBound()).isEqualTo(isBound);
  }

  @Test
  void aDuplicateIsAProblemOfTheRun() {
    log(Step.ACKNOWLEDGED, 1, 0);
    log(Step.LOG_START, 0, 0);
    log(Step.STORED, 0, 0);
    log(Step.STORED, 1, 0);
    log(Step.LOG_END, 2, 0);

    assertThat(collector.measure(0).problems())
        .singleElement()
        .asString()
        .contains("1 duplicate was written");
  }

  private void log(Step step, long offset, int record) {
    RecordEvent event = new RecordEvent(step, "events-0", offset, 7, record, "");
    collector.on(new LogLine(event.line()), NodeId.of("c1"), 0);
  }
}
