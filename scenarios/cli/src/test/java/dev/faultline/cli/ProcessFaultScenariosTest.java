package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Kills, stops, rolling restarts and TCP, as scenarios write them. */
@Tag("system")
class ProcessFaultScenariosTest {
  private static final String ROLLOUT =
      """
      duration: 8s
      system: { protocol: raft, nodes: 3 }
      workload: { service: kv, clients: 2, rate: 20/s }
      faults: [{ at: 1s, rollingRestart: { target: all, down: 500ms, every: 1s } }]
      """;

  @TempDir private Path folder;

  private Shell.Answer run(String... settings) {
    return Shell.in(folder).runText(ROLLOUT, List.of(), settings);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 7})
  void oneFaultRestartsAGroupOfAnySizeWithinItsBudget(int servers) {
    Shell.Answer answer = run("system.nodes=" + servers);

    assertThat(answer.out()).startsWith("PASS").contains("stop n1", "stop n" + servers);
    assertThat(answer.complaints()).isEmpty();
  }

  @Test
  void aBatchOrAnotherFaultBesideATurnExceedsTheBudget() {
    String rollout = "{ at: 1s, rollingRestart: { target: all, down: 500ms, every: 1s } }";

    assertThat(warnings("faults[0].rollingRestart.batch=2"))
        .contains("can stop 2 of 3", "during the rolling restart that begins at 1 s");
    assertThat(warnings("faults=[" + rollout + ", { at: 2s, for: 1s, kill: { target: n1 } }]"))
        .contains("can stop 2 of 3");
    assertThat(warnings("faults=[" + rollout + ", { at: 4s, for: 1s, kill: { target: n1 } }]"))
        .isEmpty();
  }

  /** Returns what is known before a run, whether or not it would lose operations. */
  private static String warnings(String setting) {
    Protocols protocols = Protocols.installed();
    Scenario scenario = new ScenarioLoader(protocols).parse(ROLLOUT, "rollout", List.of(setting));
    return String.join("\n", ScenarioDiagnostics.of(scenario, protocols, List.of()).lines());
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "{ userTimeout: 1s }"})
  void aProtocolRunsOverLossyTcp(String tcp) {
    assertThat(run("network={ loss: 2%, tcp: " + tcp + " }").out()).startsWith("PASS");
  }

  @Test
  void aRollingRestartThatOutlastsTheRunGetsAWarning() {
    String slow = "faults[0].rollingRestart.every=3500ms";

    assertThat(run(slow).complaints()).hasLineCount(1).contains("cut short", "would end at 8.5 s");
    assertThat(run(slow, "duration=8001ms").complaints()).contains("cut short");
    assertThat(run(slow, "duration=8500ms", "system.spares=2").complaints()).isEmpty();
    assertThat(run(slow, "faults[0].for=7s").complaints()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"[]", "[faults, workload]"})
  void fuzzRepeatsThatWarningWhateverItKeeps(String kept) {
    Shell shell = Shell.in(folder);
    String slow = ROLLOUT.replace("every: 1s", "every: 3500ms") + "fuzz: { keep: " + kept + " }";
    String file = shell.write("slow.yaml", slow).toString();

    assertThat(
            shell
                .run("fuzz", file, "--seeds", "1", "--no-canary", "--out", folder.toString())
                .complaints())
        .containsOnlyOnce("is cut short");
  }

  @Test
  void fuzzWarnsOfAKeptNetworkWithoutFaultsToo() {
    Shell shell = Shell.in(folder);
    String kept =
        """
        system: { protocol: raft, nodes: 3 }
        network: { tcp: true, fifo: true }
        fuzz: { keep: [network] }
        """;
    String file = shell.write("kept.yaml", kept).toString();

    assertThat(
            shell
                .run("fuzz", file, "--seeds", "1", "--no-canary", "--out", folder.toString())
                .complaints())
        .containsOnlyOnce("network.fifo has no effect");
  }

  @Test
  void aSweepNamesThePointsOfAWarningUnlessItIsAboutAll() {
    Shell shell = Shell.in(folder);
    String slow = ROLLOUT.replace("every: 1s", "every: 3500ms");
    String file = shell.write("slow.yaml", slow).toString();
    String out = folder.resolve("out").toString();

    assertThat(
            shell.run("sweep", file, "--vary", "workload.clients=1,2", "--out", out).complaints())
        .contains("warning: the rolling restart at");
    assertThat(shell.run("sweep", file, "--vary", "system.nodes=1,3", "--out", out).complaints())
        .contains("warning: with nodes=3: the rolling restart at");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          at: 1s, rollingRestart: { target: all, down: 500ms, every: 1s, grace: %s } | down
          at: 1s, for: 500ms, stop: { target: n1, grace: %s }                        | for
          every: 3s, for: 500ms, stop: { target: n1, grace: %s }                     | for
          """)
  void aGracePeriodThatOutlastsItsFaultGetsAWarning(String fault, String key) {
    String faults = "faults=[{ " + fault + " }]";

    assertThat(run(faults.formatted("2s")).complaints())
        .contains("'grace' (2s) is longer than '" + key, "killed after 500ms");
    assertThat(run(faults.formatted("500ms")).complaints()).isEmpty();
  }

  @Test
  void aRestartOverTcpBreaksABoundOnDelay() {
    assertThat(
            run(
                    "system={ protocol: three-phase-commit }",
                    "workload={ clients: 1, rate: 5/s }",
                    "network.tcp=true")
                .complaints())
        .contains("can break TCP connections");
  }

  @ParameterizedTest
  @ValueSource(strings = {"fifo: true", "duplicate: 1%"})
  void whatTcpMakesPointlessGetsAWarning(String setting) {
    assertThat(run("network={ tcp: true, " + setting + " }").complaints())
        .contains("has no effect with network.tcp");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { target: all, down: 2s, every: 1s }                      | every: must be at least the value of 'down', 2s, got 1s
          { target: all, down: 1s, every: 1s, by: kill, grace: 1s } | grace: can be used only with 'by: stop'
          { target: all, down: 1s, every: 1s, by: kil }             | kill
          { target: all, down: 1s, every: 1s, batch: 0 }            | rollingRestart.batch
          """)
  void aRollingRestartThatCannotWorkIsRefused(String keys, String message) {
    Shell.Answer answer = run("faults[0].rollingRestart=" + keys);

    assertThat(answer.complaints()).hasLineCount(1).contains(message);
    assertThat(answer.out()).isEmpty();
  }
}
