package dev.faultline.protocols.mapreduce.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tasks that report no progress, and the notes on where the model differs from Hadoop. */
@Tag("system")
class HadoopBehaviourTest {
  private static final String SCENARIO =
      """
      system:
        protocol: mapreduce
        nodes: 3
        config:
          job: { input: 128MiB, map: { work: 30s } }
          hadoop: { mapreduce.task.timeout: 20s }
      duration: 150s
      operations: [{ at: 0s, client: c1, submit: {} }]
      """;

  /** At 4 MB/s the map also reads records for 34 s, during which it reports progress. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { work: 30s }                                      | 0 | 0
          { work: 30s, reportsProgress: false }              | 4 | 1
          { hotKeyWork: 30s, reportsProgress: false }        | 4 | 1
          { work: 18s, reportsProgress: false, rate: 4MB/s } | 0 | 0
          """)
  void anAttemptWithoutProgressTimesOut(String map, int failedAttempts, int failedJobs) {
    Scenario scenario = Scenarios.parse(SCENARIO, "system.config.job.map=" + map);
    JobRun run = new JobRun(Scenarios.runWithoutViolations(scenario));
    assertThat(run.figure("attemptsFailed")).isEqualTo(failedAttempts);
    assertThat(run.figure("jobsFailed")).isEqualTo(failedJobs);
    assertThat(Scenarios.settingWarnings(scenario))
        .filteredOn(warning -> warning.contains("its attempts time out"))
        .hasSize(failedJobs);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { at: 5s, for: 1s, kill: { target: y1 } } | yarn.resourcemanager.recovery.enabled
          { at: 5s, crash: { target: n1 } }         | expired worker up to 10 s later
          { at: 5s, for: 1s, kill: { target: n1 } } | yarn.nodemanager.address
          { at: 5s, for: 1s, stop: { target: n1 } } | ''
          { at: 5s, kill: { target: leader } }      | ''
          """)
  void aRunNamesTheDifferencesThatItDependsOn(String fault, String note) {
    Scenario scenario =
        Scenarios.parse(
            SCENARIO,
            "recovery=false",
            "faults=[" + fault + "]",
            "system.config.failureTimeout=30s",
            "system.config.job.map.overhead=1s");
    assertThat(Scenarios.run(scenario).measurements().notes())
        .filteredOn(each -> each.contains("YARN") || each.contains("overhead"))
        .hasSize(note.isEmpty() ? 0 : 1)
        .allMatch(each -> each.contains(note));
  }

  @ParameterizedTest
  @CsvSource({
    "kill, leader, true",
    "stop, leader, true",
    "crash, leader, false",
    "stop, n1, true",
    "kill, n1, false"
  })
  void nobodyWaitsForTheExpiryOfAProcessWhoseExitIsReported(
      String fault, String target, boolean finishes) {
    RunResult result =
        Scenarios.runWithoutViolations(
            Scenarios.parse(
                SCENARIO,
                "recovery=false",
                "system.config.hadoop={}",
                "system.config.speculation.policy=none",
                "system.config.job.input=768MiB",
                "faults=[{ at: 5s, " + fault + ": { target: " + target + " } }]"));
    assertThat(new JobRun(result).value("jobTime").isExact()).isEqualTo(finishes);
  }

  @Test
  void aJobThatLosesItsInputSaysSo() {
    Scenario scenario =
        Scenarios.parse(
            SCENARIO,
            "recovery=false",
            "duration=300s",
            "system.config.job={ input: 16MiB, map: { work: 5s } }",
            "system.config.hdfs={ dfs.replication: 1, dfs.blocksize: 1MiB, dfs.client.max.block.acquire.failures: 0 }",
            "faults=[{ at: 0s, kill: { target: n1 } }]");
    assertThat(Scenarios.run(scenario).measurements().notes())
        .anyMatch(
            note -> note.startsWith("job 1 failed") && note.contains("could not read its input"));
  }

  @ParameterizedTest
  @CsvSource({"'[[n1], [n2], [n3]]', true", "'[[n1], [c1]]', false"})
  void aRunSaysIfHadoopsReducerWouldFailItself(String groups, boolean hasNote) {
    assertThat(
            hasNote(
                "MAX_FAILED_UNIQUE_FETCHES",
                "duration=60s",
                "system.config.hadoop={ mapreduce.reduce.shuffle.read.timeout: 5s }",
                "system.config.job={ input: 1GiB, mapreduce.job.reduces: 1 }",
                "faults=[{ at: 0s, partition: " + groups + " }]"))
        .isEqualTo(hasNote);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          start of containers  | system.config.job.map.work=1s                                   | system.config.job.map.work=100s
          start of containers  | system.config.job.map.work=1s                                   | system.config.job.map.overhead=0s
          half of the workers  | faults=[{ at: 5s, for: 1s, stop: { target: [n1, n2] } }]        | faults[0].stop.target=n1
          could not reach the  | faults=[{ at: 5s, for: 60s, partition: { isolate: y1 } }]       | faults[0].for=15s
          """)
  void aNoteNeedsItsTrigger(String note, String with, String without) {
    assertThat(hasNote(note, with)).isTrue();
    assertThat(hasNote(note, with, without)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"crash, true", "kill, false"})
  void aRunSaysIfHadoopWouldNotHaveReportedAFailedFetch(String fault, boolean hasNote) {
    assertThat(
            hasNote(
                "silent worker",
                "system.config.hadoop={ mapreduce.reduce.shuffle.read.timeout: 10s, mapreduce.reduce.shuffle.max-fetch-failures-notifications: 1, mapreduce.job.reduce.slowstart.completedmaps: 1 }",
                "system.config.job={ input: 768MiB, map: { hotKeyWork: 30s } }",
                "system.config.speculation.policy=none",
                "faults=[{ at: 25s, " + fault + ": { target: n2 } }]"))
        .isEqualTo(hasNote);
  }

  @Test
  void aCalmJobHasNotesOnlyIfItChoosesAFunction() {
    assertThat(hasNote("", "system.config.job.map.overhead=1s")).isFalse();
    assertThat(hasNote("output: ", "system.config.job.function=sort")).isTrue();
  }

  @Test
  void aHotKeyDelaysOneTask() {
    String job =
        "system.config.job={ input: 128MiB, mapreduce.job.reduces: 4, reduce: { hotKeyWork: %s } }";
    String noBackups = "system.config.speculation.policy=none";
    JobRun even =
        new JobRun(Scenarios.run(Scenarios.parse(SCENARIO, job.formatted("0s"), noBackups)));
    JobRun hot =
        new JobRun(Scenarios.run(Scenarios.parse(SCENARIO, job.formatted("60s"), noBackups)));
    for (String figure : List.of("jobTime", "slotTime")) {
      assertThat((hot.figure(figure) - even.figure(figure)) / 1e9).isBetween(55.0, 65.0);
    }
  }

  private static boolean hasNote(String text, String... overrides) {
    return Scenarios.run(Scenarios.parse(SCENARIO, Scenarios.prepend("recovery=false", overrides)))
        .measurements()
        .notes()
        .stream()
        .anyMatch(note -> note.contains(text));
  }

  @ParameterizedTest
  @CsvSource({"11m, 1", "1m, 0"})
  void aClockThatOutrunsContainerTokensCausesAWarning(String jump, int warnings) {
    assertThat(
            Scenarios.settingWarnings(
                Scenarios.parse(
                    SCENARIO, "faults=[{ at: 1s, clock: { target: n1, jump: " + jump + " } }]")))
        .filteredOn(warning -> warning.contains("starts no container"))
        .hasSize(warnings);
  }
}
