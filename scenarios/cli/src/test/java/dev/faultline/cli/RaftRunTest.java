package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.cli.Shell.Answer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A run tells who led, and what was asked in vain: faults, or too much of its clients. */
class RaftRunTest {
  /** Three servers far away from one client in three, whose region is cut off for a while. */
  private static final String REGIONS =
      """
      name: regions
      duration: 20s
      system: { protocol: raft, nodes: 3 }
      network:
        latency: 500us..1ms
        links:
          - { from: [c3], to: [n1, n2, n3], latency: 60ms }
          - { from: [n1, n2, n3], to: [c3], latency: 60ms }
      workload: { service: kv, clients: 3, rate: 36/s, timeout: 1s }
      faults:
        - { at: 10s, for: 4s, partition: [[n1, n2, n3, c1, c2], [c3]] }
      """;

  private static final String IN_VAIN =
      """
      name: in-vain
      duration: 2s
      system: { protocol: raft, nodes: 3 }
      workload: { service: kv, clients: 2, rate: 50/s }
      faults:
        - { at: 100ms, drop: { message: InstallSnapshot, count: 2 } }
        - { on: { fact: BecameLeader, nth: 7 }, for: 1s, crash: { target: leader } }
        - { at: 1s, for: 300ms, pause: { target: n1 } }
      """;

  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void open() {
    shell = Shell.in(folder);
  }

  private Answer run(String scenario, String... more) {
    List<String> arguments =
        new ArrayList<>(List.of("run", shell.write("scenario.yaml", scenario).toString()));
    arguments.addAll(List.of("--out", folder.resolve("out").toString()));
    arguments.addAll(List.of(more));
    return shell.run(arguments.toArray(String[]::new));
  }

  private static JsonNode json(String text) {
    return JsonMapper.shared().readTree(text);
  }

  @Test
  void operationsThatTheirClientsHadNoTimeForAreNamedApart() {
    Answer answer = run(REGIONS, "--json");
    JsonNode result = json(answer.out());
    JsonNode operations = result.get("operations");
    long busy = operations.get("clientBusy").asLong();
    long failed = operations.get("failed").asLong();
    long unknown = operations.get("unknown").asLong();
    long ok = operations.get("ok").asLong();

    assertThat(busy).isPositive();
    assertThat(failed).as("waited for a server behind the partition").isPositive();
    // The distant client's last queue is under a second old, and it responds as it always has.
    long ended =
        ok + failed + unknown + busy - result.get("ledger").findValue("openAtEnd").asLong();
    assertThat(result.get("availability").get("share").asDouble())
        .isCloseTo((double) ok / ended, within(0.005));
    assertThat(answer.err())
        .startsWith("faultline: warning: 3 clients did not keep up with 34/s: ")
        .hasLineCount(1);
    assertThat(Shell.read(shell.results("regions", 1).resolve("history.jsonl")).lines())
        .filteredOn(line -> json(line).has("clientBusy"))
        .isNotEmpty()
        .hasSizeLessThanOrEqualTo((int) busy)
        .allMatch(line -> json(line).get("outcome").asString().equals("failed"));
  }

  @Test
  void theNumberOfClientsThatARunAsksForIsEnough() {
    JsonNode overloaded = json(run(REGIONS, "--json").out()).get("overloadedClients");
    assertThat(overloaded.get("clients").asInt()).isEqualTo(3);
    int needed = overloaded.get("clientsNeeded").asInt();

    Answer answer = run(REGIONS, "--json", "--set", "workload.clients=" + needed);
    assertThat(json(answer.out()).has("overloadedClients")).isFalse();
    assertThat(json(answer.out()).get("operations").get("clientBusy").asInt()).isZero();
  }

  @Test
  void theAdviceForTooFewClientsAppliesTheWholeLoad() {
    Answer answer = run(REGIONS, "--json", "--no-files", "--set", "workload.open=unlimited");

    assertThat(answer.err()).isEmpty();
    assertThat(json(answer.out()).get("ledger").get("neverStarted").asInt()).isZero();
  }

  @Test
  void theSummaryNamesWhatWasAskedInVain() {
    assertThat(run(REGIONS).out())
        .containsPattern("operations .* failed · [0-9]+ timed out · [0-9]+ never started")
        .containsPattern("warning +3 clients did not keep up with 34/s: ");
    assertThat(run(IN_VAIN).out())
        .containsPattern("faults +1–1\\.3 s  pause n1\n")
        .containsPattern(
            "never acted +drop InstallSnapshot all → all: no matching message was sent\n")
        .containsPattern("\n +crash leader: BecameLeader came once, not 7 times\n");
  }

  @Test
  void bothChartsShowWhoLedInWhichTerm() {
    run(IN_VAIN, "--set", "faults=[{ at: 1s, crash: { target: leader } }]");

    for (String chart : List.of("latency.svg", "availability.svg")) {
      assertThat(Shell.read(shell.results("in-vain", 1).resolve(chart)))
          .contains("leader (term)")
          .containsPattern(">n[1-3] \\(1\\)<")
          .containsPattern(">n[1-3] \\([2-9]\\)<");
    }
  }

  @Test
  void resultJsonNamesFaultsThatNeverActed() {
    JsonNode idle = json(run(IN_VAIN, "--json").out()).get("idleFaults");

    assertThat(idle).hasSize(2);
    assertThat(idle.get(0).get("fault").asString()).isEqualTo("drop InstallSnapshot all → all");
    assertThat(idle.get(0).get("why").asString()).isEqualTo("no matching message was sent");
    assertThat(idle.get(1).get("id").asString()).isNotEmpty();
  }
}
