package dev.faultline.protocols.stream.scenarios;

import static dev.faultline.protocols.stream.scenarios.JobRun.CONFIG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.protocols.stream.StreamFact.RecordProcessed;
import dev.faultline.scenario.Scenario;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Key groups, and the notes on where the model differs from Flink. */
class FlinkBehaviourTest {
  private static final String MAX_PARALLELISM = CONFIG + "flink.pipeline.max-parallelism=";
  private static final String JOB =
      """
      duration: 80s
      recovery: false
      system:
        protocol: stream
        nodes: { taskmanagers: 2, brokers: 1, controllers: 1 }
        config:
          flink: { execution.checkpointing.interval: 5s }
          idleness: 1s
      workload: { clients: 1, rate: 1/s }
      """;

  @ParameterizedTest
  @CsvSource({"4, 0.5", "6, 0.33"})
  void aSubtaskGetsTheShareOfItsKeyGroups(int groups, double share) {
    List<RecordProcessed> records =
        JobRun.run(
                "calm",
                "duration=3s",
                "workload={ clients: 1, rate: 300/s, keys: { count: 1000 } }",
                CONFIG + "idleness=1s",
                CONFIG + "flink.parallelism.default=3",
                MAX_PARALLELISM + groups)
            .all(RecordProcessed.class);
    double ofFirst = (double) records.stream().filter(each -> each.subtask() == 0).count();
    assertThat(ofFirst / records.size()).isCloseTo(share, Offset.offset(0.06));
  }

  @Test
  void fewerKeyGroupsThanSubtasksAreRefused() {
    assertThatThrownBy(() -> JobRun.load("calm", MAX_PARALLELISM + 1))
        .hasMessageContaining("max-parallelism: expected parallelism.default (2) to 32768, got 1");
    assertThatThrownBy(() -> JobRun.load("calm", MAX_PARALLELISM + 0))
        .hasMessageContaining("got 0");
    assertThat(Scenarios.settingWarnings(JobRun.load("calm", MAX_PARALLELISM + -1)))
        .noneMatch(warning -> warning.contains("max-parallelism"));
  }

  @Test
  void theDifferencesOfItsKafkaClusterCanBeNamed() {
    Scenario scenario =
        Scenarios.parse(
            JOB,
            "diagnostics.ignore=[kafka/producer-clock]",
            "faults=[{ at: 1s, clock: { target: c1, jump: 1m } }]");
    assertThat(Scenarios.settingDiagnostics(scenario))
        .extracting(Diagnostic::id)
        .contains("kafka/producer-clock");
  }

  @Test
  void aCalmRunHasNoNotes() {
    assertThat(JobRun.run("calm", "duration=5s").result().measurements().notes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          for: 60s, stop: { target: t1 }      | seed=1                                    | ''
          for: 6m, partition: { isolate: t1 } | duration=500s                             | registration.timeout
          for: 6m, pause: { target: t1 }      | duration=500s                             | ''
          for: 65s, kill: { target: b1 }      | seed=1                                    | new partitions
          for: 50s, kill: { target: b1 }      | seed=1                                    | ''
          for: 5s, stop: { target: t1 }       | system.config.flink={ restart-strategy.type: fixed-delay } | read all input again
          """)
  void aRunNamesTheDifferencesThatItDependsOn(String fault, String override, String note) {
    assertThat(notes("faults=[{ at: 2s, " + fault + " }]", override))
        .filteredOn(each -> each.contains("Flink") || each.contains("without checkpoints"))
        .hasSize(note.isEmpty() ? 0 : 1)
        .allMatch(each -> each.contains(note));
  }

  @ParameterizedTest
  @CsvSource({"10s, 1", "60s, 0"})
  void aSinkThatWaitsBeyondMaxBlockIsNamed(String maxBlock, int notes) {
    assertThat(
            notes(
                "system.nodes.brokers=3",
                CONFIG + "sink.delivery-guarantee=exactly-once",
                CONFIG + "producer.max.block.ms=" + maxBlock,
                "workload={ clients: 1 }",
                "operations=[{ at: 1s, client: c1, send: { key: k } }]",
                "faults=[{ at: 6s, for: 25s, kill: { target: brokers } }]"))
        .filteredOn(note -> note.contains("max.block.ms"))
        .hasSize(notes);
  }

  @ParameterizedTest
  @CsvSource({"seed=1, 1", "system.config.flink.execution.checkpointing.unaligned.enabled=true, 0"})
  void aBarrierBehindAFullChannelIsNamed(String override, int notes) {
    assertThat(JobRun.run("back-pressure", override).result().measurements().notes())
        .filteredOn(note -> note.contains("10 buffers"))
        .hasSize(notes);
  }

  @ParameterizedTest
  @CsvSource({"j1, 20s, 1", "j1, 5s, 0", "j1, 60s, 0", "t1, 20s, 0"})
  void aPauseThatOutlastsTheLeaderLeaseCausesAWarning(String node, String time, int warnings) {
    Scenario scenario =
        Scenarios.parse(
            JOB,
            CONFIG + "flink.high-availability.type=kubernetes",
            "faults=[{ at: 1s, for: " + time + ", pause: { target: " + node + " } }]");
    assertThat(Scenarios.settingWarnings(scenario))
        .filteredOn(warning -> warning.contains("loses its lease"))
        .hasSize(warnings);
  }

  /** The task manager restarts while the only replica of the input is down. */
  @ParameterizedTest
  @CsvSource({"none, 40s, true", "none, 15s, false", "2s, 40s, false"})
  void aSourceWithoutAStoredOffsetFailsIfItsPartitionIsOffline(
      String interval, String down, boolean fails) {
    List<String> notes =
        notes(
            "duration=50s",
            CONFIG + "consumer.default.api.timeout.ms=25s",
            CONFIG
                + (interval.equals("none")
                    ? "flink={ restart-strategy.type: fixed-delay }"
                    : "flink.execution.checkpointing.interval=" + interval),
            "faults=[{ at: 10s, for: "
                + down
                + ", stop: { target: b1 } }, { at: 11s, for: 1s, stop: { target: t1 } }]");
    assertThat(notes.stream().anyMatch(note -> note.contains("reached no leader")))
        .isEqualTo(fails);
  }

  @ParameterizedTest
  @CsvSource({"45s, 1", "20s, 0"})
  void resultsThatWaitForFurtherInputAreAProblem(String resumed, int problems) {
    Scenario scenario =
        Scenarios.parse(
            JOB,
            CONFIG + "window.size=5s",
            "workload={ clients: 1, arrivals: { curve: [{ at: 0s, rate: 2/s }, { at: 8s, rate: 2/s }, { at: 8s, rate: 0/s }, { at: %s, rate: 0/s }, { at: %s, rate: 2/s }] } }"
                .formatted(resumed, resumed));
    assertThat(Scenarios.runWithoutViolations(scenario).measurements().problems())
        .hasSize(problems)
        .allMatch(problem -> problem.cause().orElseThrow().startsWith("no input arrived for"));
  }

  private static List<String> notes(String... overrides) {
    return Scenarios.runWithoutViolations(Scenarios.parse(JOB, overrides)).measurements().notes();
  }
}
