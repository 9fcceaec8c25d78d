package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.shrink.ShrinkLimits;
import dev.faultline.campaign.shrink.Shrinker;
import dev.faultline.check.Violation;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunResult;
import dev.faultline.workload.Arrivals;
import dev.faultline.workload.PlannedOperation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What scenarios say of many requests at once, of arrivals, and of what is measured and kept. */
@Tag("system")
class LoadSettingsTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final String FROM_FILE = "workload.arrivals={ file: times.csv }";

  @TempDir private Path folder;

  private Scenario load(String... overrides) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("load.yaml"),
            """
            system: { protocol: balancer, nodes: 4 }
            duration: 3s
            workload: { clients: 3, work: { exponential: { mean: 10ms } } }
            faults: [{ every: 1s, for: 200ms, crash: { target: { random: 1 } } }]
            """);
    return new ScenarioLoader(PROTOCOLS).load(file, List.of(overrides));
  }

  private static Scenario reread(Scenario scenario) {
    return new ScenarioLoader(PROTOCOLS)
        .parse(new ScenarioWriter(PROTOCOLS).print(scenario, Optional.empty()), "again", List.of());
  }

  private static RunResult run(Scenario scenario) {
    return new SeedRunner(PROTOCOLS).run(scenario).result();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "workload.rate=200/s & measure.from=1s",
        "workload.rate=200/s & history=full",
        "workload.rate=200/s & workload.arrivals=constant & workload.open=2",
        "workload.rate=200/s & workload.arrivals={ bursts: { on: 100ms, off: 1s } }",
        "workload.arrivals={ curve: [{ at: 0s, rate: 90/s }, { at: 2s, rate: 0/s }] }",
        "workload.arrivals={ times: [0s, 5ms, 2s] } & history=full",
        "workload.think=1ms..9ms & system.nodes={ servers: 2, balancers: 0 }",
        "operations=[{ at: 1ms, client: c1, request: { work: 5ms } }] & history=summary"
      })
  void itReadsBackAndItsRecordingReplays(String settings) throws IOException {
    Scenario scenario = load(settings.split(" & "));
    RunResult first = run(scenario);
    assertThat(reread(scenario)).isEqualTo(scenario);
    Scenario recording = reread(scenario.recording(first, "test"));
    for (Retention kept : Retention.values()) {
      assertThat(run(recording.keeping(kept)).fingerprint()).isEqualTo(first.fingerprint());
    }
  }

  @Test
  void manyOpenRequestsAreCountedAndTheirRecordingListsNone() throws IOException {
    Scenario scenario = load("workload.rate=200/s");
    RunResult result = run(scenario);
    assertThat(result.hasHistory()).isFalse();
    assertThat(scenario.recording(result, "test").operations()).isEmpty();
  }

  @Test
  void policiesMeetTheSameRequestsWithTheSameWork() throws IOException {
    List<PlannedOperation> underRandom =
        run(load("workload.rate=200/s", "history=full", "system.config.policy=random"))
            .operations();
    assertThat(
            run(load("workload.rate=200/s", "history=full", "system.config.policy=p2c"))
                .operations())
        .isEqualTo(underRandom);
    assertThat(underRandom.stream().map(PlannedOperation::operation).distinct())
        .hasSizeGreaterThan(500);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-03-01T12:00:00+01:00\n2026-03-01 11:00:01.5",
        "timestamp_ms,status\n1772362800000,200\n1772362801500,503"
      })
  void timestampsCountFromTheFirst(String text) throws IOException {
    Files.writeString(folder.resolve("times.csv"), text);
    assertThat(load(FROM_FILE).workload().orElseThrow().arrivals())
        .contains(new Arrivals.Times(List.of(Duration.ZERO, Duration.ofMillis(1500))));
  }

  @Test
  void shrinkingWritesCountedOperationsDown() throws IOException {
    Scenario scenario = load("workload.rate=200/s", "system.flaw=B07", "checks=[balancer]");
    Scenario recording = scenario.recording(run(scenario), "test");
    Scenario small =
        new Shrinker(PROTOCOLS, "test", new ShrinkLimits(600, Duration.ofHours(1)))
            .shrink(recording)
            .orElseThrow()
            .scenario();
    assertThat(small.operations()).hasSizeBetween(1, 3);
    assertThat(run(reread(small)).violations())
        .map(Violation::check)
        .contains("balancer/requests-conserved");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "5ms\n1.5s\n",
        "\uFEFFtime\r\n\"5ms\",,\r\n,,\r\n 1.5 s \r\n",
        "# from the log\nArrival (ms)\n5\n\n1500",
        "time_s\n0.005\n1.5\n",
        "id;path;TIME_MS\n1;\"/a;b\";5\n2;/;1.5e3"
      })
  void aFileOfTimesAsPeopleSaveIt(String text) throws IOException {
    Files.writeString(folder.resolve("times.csv"), text);
    assertThat(load(FROM_FILE).workload().orElseThrow().arrivals())
        .contains(new Arrivals.Times(List.of(Duration.ofMillis(5), Duration.ofMillis(1500))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          time 1 2   | file: line 2: expected a time such as 1.5s
          t_s 1,500  | can mean 1.500 or 1500
          id,x 1,2   | no heading is recognised as one of arrivals (typical words are 'time', 'date' or 'arriv')
          id,timeout 1,2 | no heading is recognised as one of arrivals
          time       | expected at least one time
          9s         | it ends at 3s, and the first arrival is at 9s
          """)
  void aFileOfTimesThatCannotBeUsed(String lines, String message) throws IOException {
    Files.writeString(folder.resolve("times.csv"), lines.replace(' ', '\n'));
    assertThatThrownBy(() -> load(FROM_FILE))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          workload.open=unlimted | did you mean 'unlimited'?
          workload.open=0 | workload.open: expected a whole number from 1
          workload.arrivals=poison | did you mean 'poisson'?
          workload.arrivals=constant | workload.arrivals: this arrival pattern also needs a rate
          workload.arrivals={ times: [2s, 1s] } | times[1]: expected times in ascending order
          workload.think=1s & workload.rate=1/s | a think time applies only to a closed loop
          system.protocol=raft | operations of kv take no processing time
          system.protocol=raft & workload.open=1001 | expected at most 1000 concurrent operations for each client
          system.nodes={ balancer: 2 } | did you mean 'balancers'?
          faults[0].crash.target=n1 | s1 to s4
          workload.open=1000000 | a closed loop must have at most 1000000 open operations
          workload.rate=900/s & workload.arrivals={ bursts: { on: 1ns, off: 1s } } | the rate within a burst must be at most
          system.nodes={ servers: 1000, balancers: 0 } & workload.clients=2001 | at most 2000 clients
          system.nodes={ servers: 2000, balancers: 1001 } | at most 1000 balancers
          measure.from=3s | measure.from:
          """)
  void whatCannotBeUsedGetsOneLine(String settings, String message) {
    assertThatThrownBy(() -> load(settings.split(" & ")))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "system.policy=p2c | it belongs at system.config.policy",
        "policy=p2c | it belongs at system.config.policy",
        "workload.history=full | it belongs at the top level",
        "workload.measure.from=1s | it belongs at the top level",
        "rate=5/s | rate: unknown key here, it belongs at workload.rate",
        "system.config.speeds.s5=0.5 | expected s1 to s4",
        "checks=[balancer, liveness] | remove it from 'checks'",
        "system.config.policy=mine | a policy of your own needs --classpath",
        "system.config.policy=p3c | did you mean 'p2c'?"
      })
  void aMistakeIsToldWithItsRemedy(String override, String remedy) {
    assertThatThrownBy(() -> load(override)).hasMessageEndingWith(remedy);
  }
}
