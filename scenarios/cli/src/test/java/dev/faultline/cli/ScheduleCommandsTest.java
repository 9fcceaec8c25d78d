package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.bisect.Outcome;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.output.terminal.MainFigures;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Scenarios with a schedule in the commands other than {@code explore}. */
class ScheduleCommandsTest {
  private static final String TWO_VOTES =
      """
      system: { protocol: raft, flaw: R04 }
      checks: [raft/one-vote-per-term]
      schedule:
        - { fire: { timer: election timeout, node: n1 } }
        - { sync: n1 }
        - { fire: { timer: election timeout, node: n3 } }
        - { sync: n3 }
        - { crash: { node: n1 } }
        - { start: n1 }
        - { deliver: { message: RequestVote, from: n3, to: n1 } }
        - { sync: n1 }
      """;

  private static final String LOST_REQUEST =
      """
      system: { protocol: unanswered, nodes: 1 }
      operations: [{ at: 0s, client: c1, read: {} }]
      expect: { violation: deadlock }
      schedule:
        - { invoke: c1 }
        - { deliver: { message: Request, from: c1, to: n1 } }
      """;

  @TempDir private Path folder;
  private Shell shell;
  private String votes;

  @BeforeEach
  void writeScenario() throws IOException {
    shell = Shell.in(folder);
    votes = Files.writeString(folder.resolve("votes.yaml"), TWO_VOTES).toString();
  }

  @Test
  void aRunShowsItsStepsAndItsRecordingReplays() {
    Shell.Answer ran = shell.run("run", votes, "--out", folder.toString());
    Path recorded = folder.resolve("votes/seed-1");

    assertThat(ran.code()).isEqualTo(1);
    assertThat(ran.complaints()).isEmpty();
    assertThat(ran.out())
        .contains("8 steps in", "crash n1", "in flight     RequestVote from n1 to n2");
    assertThat(shell.run("replay", recorded.toString()).out()).contains("the same run");
    Shell.Answer whatIf = shell.run("replay", recorded.toString(), "--set", "system.flaw=null");
    assertThat(whatIf.code()).isEqualTo(64);
    assertThat(whatIf.err()).contains("a what-if replay", "schedule");
  }

  @Test
  void anImpossibleStepIsNamedInEveryOutput() {
    String reason = "step 8 of the schedule is impossible: n2 has no pending sync";
    String change = "schedule[7].sync=n2";

    Shell.Answer ran = shell.run("run", votes, "--set", change, "--no-files");

    assertThat(ran.code()).isEqualTo(2);
    assertThat(ran.out()).contains("7 of 8 steps", reason);
    assertThat(shell.run("explain", votes, "--set", change).out())
        .contains("Undecided: " + reason, "n1 crashes");
    assertThat(
            Outcome.of(shell.run("run", votes, "--set", change, "--no-files", "--json").out())
                .describe())
        .contains(reason);
  }

  @Test
  void aDeadlockIsExplainedAndNothingIsMeasured() throws IOException {
    String file = Files.writeString(folder.resolve("lost.yaml"), LOST_REQUEST).toString();
    Files.writeString(
        folder.resolve("classpath/META-INF/services/dev.faultline.simulation.Protocol"),
        UnansweredProtocol.class.getName());
    String classes = folder.resolve("classpath").toString();

    Shell.Answer ran = shell.run("run", file, "--classpath", classes, "--out", folder.toString());
    JsonNode json =
        JsonMapper.shared().readTree(Files.readString(folder.resolve("lost/seed-1/result.json")));

    assertThat(ran.code()).as(ran.err()).isZero();
    assertThat(ran.out())
        .contains("deadlock", "1 open at the end")
        .doesNotContain("availability", "latency", "warning");
    assertThat(json.get("availability").isNull()).isTrue();
    assertThat(json.get("latencyMillis").isNull()).isTrue();
    assertThat(folder.resolve("lost/seed-1/latency.svg")).doesNotExist();
    assertThat(shell.run("explain", file, "--classpath", classes).out())
        .contains("n1 gets Request", "c1 still waits for read");
  }

  @Test
  void theDebuggerListsHeldMessagesButChangesNothing() {
    assertThat(
            shell
                .typing("step 2", "inflight", "drop 1", "crash n1", "quit")
                .run("debug", votes)
                .out())
        .contains("RequestVote", "the schedule decides what happens")
        .doesNotContain("arrives at", "no message is in flight", "is lost");
  }

  @Test
  void containersAreRefused() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("pods.yaml"), "system: { protocol: services }\nschedule: []\n");

    Shell.Answer answer = shell.run("validate", file.toString());

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err())
        .contains("pods.yaml:2:11: schedule: a schedule supports only servers and clients");
  }

  @Test
  void watchingComparesStepsAndNoTimes() {
    Protocols protocols = Protocols.installed();
    Scenario scenario = new ScenarioLoader(protocols).parse(TWO_VOTES, "votes", List.of());

    assertThat(MainFigures.of(new Execution(scenario, protocols, false).run(Progress.NONE)))
        .containsOnlyKeys("verdict", "steps taken", "check raft/one-vote-per-term", "fingerprint");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "shrink",
        "likelihood",
        "sweep --vary system.nodes=3,5",
        "compare --with system.flaw=null"
      })
  void commandsThatWouldVaryOrMeasureTheRunRefuseIt(String command) {
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.add(1, votes);
    words.addAll(List.of("--out", folder.resolve("out").toString()));

    Shell.Answer answer = shell.run(words.toArray(String[]::new));

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err().lines()).singleElement().asString().contains("votes: ", "schedule");
    assertThat(folder.resolve("out")).doesNotExist();
  }
}
