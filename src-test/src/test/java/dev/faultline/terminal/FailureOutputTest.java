package dev.faultline.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.terminal.Terminal.Screen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A failure reads the same from every command, and a pass says what it covered. */
@Tag("system")
class FailureOutputTest {
  private static final String CHECK = "(raft/one-vote-per-term)";
  private static final int MAX_LINES = 17;

  private Terminal terminal;

  @BeforeEach
  void open(@TempDir Path folder) {
    terminal = new Terminal(folder);
  }

  private Screen fuzzFlaw(String... options) {
    String command =
        "fuzz raft/minority-partition --set system.flaw=R04 --stop-after 1 --no-canary --no-likelihood --out";
    return terminal.type(
        Stream.of(command.split(" "), new String[] {terminal.out()}, options)
            .flatMap(Stream::of)
            .toArray(String[]::new));
  }

  private static List<String> steps(Screen screen) {
    return screen.lines().stream().filter(line -> line.matches(" +[\\d.]+ s  .*")).toList();
  }

  @Test
  void fuzzRunAndExplainShowTheSameAnswerAndSteps() {
    Screen found = fuzzFlaw();
    String minimal = found.valueOf("Reproduce").replace("./faultline run ", "");
    Screen run = terminal.type("run", minimal, "--no-files");
    Screen explained = terminal.type("explain", minimal);

    assertThat(found.lines()).hasSizeLessThanOrEqualTo(MAX_LINES);
    // Only a campaign knows which settings it has drawn.
    assertThat(found.lines().getFirst().replace(" (with drawn settings)", ""))
        .startsWith("VIOLATION  ")
        .endsWith(CHECK)
        .isEqualTo(run.lines().getFirst())
        .isEqualTo(explained.lines().getFirst());
    assertThat(steps(found)).anyMatch(step -> step.contains("crashes")).isEqualTo(steps(run));
    assertThat(steps(explained)).containsSubsequence(steps(found));
    assertThat(List.of(found, run)).allMatch(screen -> screen.text().contains("Flaw R04: "));
    assertThat(Path.of(found.valueOf("Report"))).isRegularFile();
  }

  @Test
  void theStepsFollowTheOrderThatTheViolationNames() {
    List<String> steps = steps(terminal.type("explain", "saga/outside-payment"));

    assertThat(steps).filteredOn(step -> step.contains("payment gets Do")).hasSize(2);
    assertThat(steps).noneMatch(step -> step.matches(".*T1\\.(?!27)\\d.*"));
  }

  @Test
  void anOverloadThatEjectionsSustainShowsThem() {
    assertThat(terminal.type("explain", "balancer/ejection-cascade").text())
        .containsPattern("b1 marks s\\d+ as unhealthy; .* at least \\d\\d times")
        .contains("So can the ejection of overloaded servers");
  }

  @Test
  void aFaultWithoutAnEndIsNotToldAsTemporary() {
    String file =
        terminal.write(
            """
            duration: 4s
            system: { protocol: balancer, nodes: 2 }
            workload: { clients: 2, rate: 50/s, work: 5ms }
            faults: [{ at: 2s, kill: { target: s1 } }]
            """);

    assertThat(terminal.type("explain", file, "--fault", "1").text())
        .contains("s1 is killed, and stays down until the recovery phase");
  }

  @Test
  void exploreShowsTheCrashWithoutTimes() {
    Screen screen =
        terminal.type("explore", "raft/exhaustive", "--set", "system.flaw=R04", "--no-files");

    assertThat(screen.lines().getFirst()).startsWith("VIOLATION  ").endsWith(CHECK);
    assertThat(screen.lines()).anyMatch(line -> line.matches("  -  n\\d crashes.*"));
    assertThat(steps(screen)).isEmpty();
  }

  @Test
  void manyFaultsDoNotFloodTheSteps() {
    String command =
        "fuzz raft/calm --set system.flaw=R35 --seeds 15..15 --no-canary --no-files --shrink-runs 200";

    Screen screen = terminal.type(command.split(" "));

    assertThat(steps(screen)).hasSize(12).last().asString().contains("restarts");
    assertThat(screen.text()).containsPattern("after \\d+ earlier steps, which explain lists");
  }

  @Test
  void aRestartShowsWhatItDecided() {
    assertThat(
            terminal
                .type(
                    "explore",
                    "two-phase-commit/exhaustive",
                    "--set",
                    "system.flaw=T03",
                    "--set",
                    "explore.timeouts=0",
                    "--no-files")
                .lines())
        .anyMatch(line -> line.contains("restarts") && line.endsWith("aborted T1.1"));
  }

  @Test
  void aCampaignWithoutFilesIsReproducedByItsSeed() {
    Screen found = fuzzFlaw("--no-files");

    assertThat(Path.of(terminal.out())).doesNotExist();
    assertThat(found.text()).contains("crashes").doesNotContain("Report:", "faultline-fuzz-");
    assertThat(fuzzFlaw("--no-files", "--json").text())
        .contains("replay")
        .doesNotContain("\"folder\"");
    String[] again =
        found
            .valueOf("Reproduce")
            .replace("./faultline ", "")
            .concat(" --no-canary --no-shrink")
            .split(" ");
    assertThat(terminal.type(again).lines().getFirst()).endsWith(CHECK);
  }

  @Test
  void anErrorThatANodeLoggedBeforeIsShown() throws IOException {
    Path node =
        Files.writeString(
            terminal.folder().resolve("node.py"),
            """
            import json, sys
            for line in sys.stdin:
                request = json.loads(line)
                body = request["body"]
                reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], "id": 7}
                if body["type"] == "generate":
                    print("ERROR cannot read the counter", file=sys.stderr, flush=True)
                print(json.dumps({"src": request["dest"], "dest": request["src"], "body": reply}), flush=True)
            """);

    Screen screen =
        terminal.type(
            "test",
            "--bin",
            "python3 " + node,
            "--workload",
            "unique-ids",
            "--node-count",
            "1",
            "--time-limit",
            "2",
            "--out",
            terminal.out());

    assertThat(screen.text())
        .startsWith("VIOLATION")
        .containsOnlyOnce("ERROR cannot read the counter");
  }

  @Test
  void aPassingCampaignSaysWhatItInjectedCheckedAndNeverReached() {
    Screen screen = terminal.type("fuzz", "raft/calm", "--seeds", "4", "--no-canary", "--no-files");

    assertThat(screen.lines().getFirst()).isEqualTo("PASS  raft-calm: no violation in 4 seeds");
    assertThat(screen.lines()).hasSizeLessThanOrEqualTo(MAX_LINES);
    assertThat(screen.text())
        .containsPattern("injected \\d+ faults: .*crash \\d+")
        .containsPattern(
            "checked availability \\(in 1 seed\\).*, linearizable, liveness, \\d+ invariants of raft")
        .contains("never seen ")
        .doesNotContain("not checked");
  }
}
