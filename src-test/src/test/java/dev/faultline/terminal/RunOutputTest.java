package dev.faultline.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.terminal.Terminal.Screen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The default summary of {@code run}. */
@Tag("system")
class RunOutputTest {
  private static final String RAFT =
      """
      duration: 12s
      system: { protocol: raft, nodes: 3, config: { electionTimeout: 1s..2s } }
      workload: { clients: 20, rate: 100/s, timeout: 3s }
      """;
  private static final String CRASH = "faults=[{ at: 5s, for: 3s, crash: { target: leader } }]";

  private Terminal terminal;

  @BeforeEach
  void open(@TempDir Path folder) {
    terminal = new Terminal(folder);
  }

  @Test
  void aGateShowsItsValueBesideItsLimit() {
    Screen screen =
        terminal.run(
            RAFT,
            "--set",
            CRASH,
            "--set",
            "checks=[raft, { availability: { atLeast: 99% } }, { latency: { p50: '< 50ms' } }, { timeToRecover: '< 5s' }]");

    assertThat(screen.lines().getFirst()).isEqualTo("PASS  case, seed 1");
    assertThat(screen.text())
        .contains("✓ availability 100 % (at least 99%)")
        .containsPattern("✓ p50 latency [\\d.]+ ms \\(< 50ms\\)")
        .containsPattern("✓ recovered within 1\\.\\d\\d? s \\(< 5s\\)")
        .containsOnlyOnce("p50");
  }

  @ParameterizedTest
  @CsvSource({"--seed=1", "--verbose"})
  void leadershipThatKeepsChangingIsNoted(String option) {
    String yaml =
        """
        duration: 12s
        system: { protocol: multi-paxos, nodes: 3 }
        workload: { clients: 1, rate: 1/s }
        faults:
          - { at: 1500ms, for: 6s, partition: { links: [[leader, follower]] } }
          - { at: 10s, for: 1s, crash: { target: leader } }
        """;

    assertThat(terminal.run(yaml, option).text())
        .containsPattern("leadership kept changing: \\d+ times at [\\d.]+–[67][\\d.]* s, among n");
  }

  @Test
  void separatePeriodsOfLeaderChurnAreCounted() {
    String yaml =
        """
        duration: 28s
        system: { protocol: multi-paxos, nodes: 3 }
        workload: { clients: 1, rate: 1/s }
        faults:
          - { at: 1500ms, for: 6s, partition: { links: [[leader, follower]] } }
          - { at: 20s, for: 6s, partition: { links: [[leader, follower]] } }
        """;

    assertThat(terminal.run(yaml).text().replaceAll("\\s+", " "))
        .containsPattern("\\d+ times in 2 periods within [12][\\d.]*–2[56][\\d.]* s, among");
  }

  @Test
  void aFailoverForEachFaultIsNoLeaderChurn() {
    String crashes =
        IntStream.rangeClosed(1, 7)
            .mapToObj(second -> "{ at: " + second + "s, for: 600ms, crash: { target: leader } }")
            .collect(Collectors.joining(", ", "faults=[", "]"));

    assertThat(terminal.run(RAFT, "--set", crashes, "--set", "system.config={}").text())
        .contains("elected after")
        .doesNotContain("kept changing");
  }

  @Test
  void aFaultHasItsCauseAndItsEffectInOneLine() {
    assertThat(terminal.run(RAFT, "--set", CRASH).lines())
        .anyMatch(line ->
            line.matches(
                "  5–8 s  crash (n\\d) \\(leader\\)  (?!\\1)n\\d elected after [\\d.]+ s; [\\d.]+ s outage, \\d+ slow"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "crash: { target: follower }           | no effect on clients",
        "disk: { target: servers, sync: 15ms } | p\\d\\d was [\\d.]+ ms instead of [\\d.]+ ms"
      })
  void aFaultHasNoEffectOnlyIfTheLatencyStaysToo(String fault, String effect) {
    assertThat(terminal.run(RAFT, "--set", "faults=[{ at: 5s, for: 4s, " + fault + " }]").lines())
        .filteredOn(line -> line.startsWith("  5–9 s"))
        .singleElement()
        .asString()
        .matches(".*  " + effect);
  }

  @Test
  void theLatencyOfALaterFaultIsNotShownAsThatOfAnEarlierOne() {
    String faults =
        "faults=[{ at: 3s, slow: { target: n1, factor: 1.001x } }, { at: 6s, for: 4s, disk: { target: servers, sync: 15ms } }]";

    Screen screen = terminal.run(RAFT, "--set", faults);

    assertThat(screen.lines())
        .filteredOn(line -> line.contains("slow n1"))
        .singleElement()
        .asString()
        .doesNotContain("instead of");
    assertThat(screen.text()).containsPattern("latency p99 .* during, .* the fault at 6 s");
  }

  @Test
  void errorsThatEndWithTheirFaultAreNoRecovery() {
    String balancer =
        """
        duration: 14s
        system: { protocol: balancer, nodes: 5 }
        workload: { clients: 4, rate: 200/s }
        faults: [{ at: 4s, for: 5s, kill: { target: s2 } }, { at: 11s, for: 1s, kill: { target: s3 } }]
        """;

    assertThat(terminal.run(balancer).text())
        .containsPattern("kill s2 \\d+ lost, until the fault ended");
  }

  /** With this seed, the cold start after the restart loses requests for as long as the fault. */
  @Test
  void errorsAfterTheirFaultAreARecoveryEvenIfTheyLastAsLong() {
    String balancer =
        """
        seed: 26
        duration: 40s
        system:
          protocol: balancer
          nodes: { servers: 3, balancers: 1 }
          config:
            policy: round-robin
            workers: 2
            queue: 3
            coldStart: 8s
            coldSpeed: 5%
            errors: { s1..s3: 2% }
            health: { check: true }
        workload: { clients: 10, open: unlimited, timeout: 1s, work: 20ms, rate: 185/s }
        faults: [{ at: 15s, for: 5s, kill: { target: s1 } }]
        """;

    assertThat(terminal.run(balancer).text()).containsPattern("recovered after 4\\.9\\d s");
  }

  @Test
  void figuresThatSeveralFaultsShareAreMarked() {
    String faults =
        "faults=[{ every: 2s, for: 500ms, crash: { target: leader } }, { every: 2s, for: 1s, slow: { target: n1, factor: 1.001x } }]";

    assertThat(
            terminal
                .run(RAFT, "--set", faults, "--set", "system.config=null", "--set", "duration=20s")
                .text())
        .containsPattern("slow \\+ [\\d.–]+ s slow n1 shares the outage above")
        .contains("+ too close to another fault");
    assertThat(terminal.run(RAFT, "--set", CRASH).text()).doesNotContain("too close");
  }

  @Test
  void slowOperationsComeWithTheirLimit() {
    assertThat(terminal.run(RAFT, "--set", CRASH, "--set", "slo.latency=250ms").lines())
        .contains("  slow means over 250 ms (slo.latency)");
    assertThat(terminal.run(RAFT).text()).doesNotContain("slow means");
  }

  @ParameterizedTest
  @CsvSource({"false, not retransmitted", "true, retransmitted by TCP"})
  void aLossyNetworkIsShown(boolean tcp, String words) {
    assertThat(terminal.run(RAFT, "--set", "network={ loss: 2%, tcp: " + tcp + " }").text())
        .contains("2 % of messages lost, " + words);
  }

  @Test
  void aMissedGateIsTheAnswerAndIsNotRepeated() {
    Screen screen =
        terminal.run(RAFT, "--set", CRASH, "--set", "checks=[{ timeToRecover: '< 1s' }]");

    assertThat(screen.exit()).isEqualTo(1);
    assertThat(screen.lines().getFirst())
        .matches("VIOLATION  the crash fault at 5 s: recovery after 1\\.\\d\\d? s \\(from 5 s .*");
    assertThat(screen.text()).containsOnlyOnce("(timeToRecover)");
    assertThat(screen.valueOf("Reproduce")).startsWith("./faultline run ").contains("--seed 1");
  }

  @Test
  void anUndecidedRunBeginsWithTheReason() {
    Screen screen = terminal.run(RAFT, "--set", "checks=[{ timeToRecover: '< 1s' }]");

    assertThat(screen.exit()).isEqualTo(2);
    assertThat(screen.text()).startsWith("UNDECIDED timeToRecover: the time to recovery could not");
  }

  @Test
  void aWaivedInvariantIsNotCountedAmongThoseThatHeld() {
    String unfinished =
        """
        duration: 15s
        recovery: false
        system: { protocol: kafka }
        workload: { clients: 1, rate: 50/s }
        """;

    assertThat(terminal.run(unfinished).text())
        .containsPattern("\\? kafka/\\S+ held only in part: waived because ");
  }

  @Test
  void theSuggestedChecksFailTheRun() {
    String outage = "faults=[{ at: 2s, for: 9s, partition: [[n1], [n2], [n3]] }]";
    Screen screen = terminal.run(RAFT, "--set", outage, "--set", "workload.timeout=1s");
    String checks =
        screen.lines().stream()
            .filter(line -> line.startsWith("  checks: ["))
            .findFirst()
            .orElseThrow();

    assertThat(screen.text()).startsWith("PASS but availability was");
    assertThat(
            terminal
                .run(RAFT + checks.strip(), "--set", outage, "--set", "workload.timeout=1s")
                .exit())
        .isEqualTo(1);
  }

  @Test
  void quietPrintsOnlyTheVerdictAndVerboseEverything() {
    assertThat(terminal.run(RAFT, "--quiet").lines()).containsExactly("PASS  case, seed 1");
    assertThat(terminal.run(RAFT).text()).doesNotContain("fingerprint");
    assertThat(terminal.run(RAFT, "--verbose").text()).contains("fingerprint");
    assertThat(terminal.run(RAFT, "--quiet", "--verbose").exit()).isEqualTo(64);
  }

  @Test
  void aChangedScenarioDoesNotClaimWhatItsFileSays() {
    String described = "about: Nothing goes wrong.\n" + RAFT;

    assertThat(terminal.run(described).lines()).contains("Nothing goes wrong.");
    assertThat(terminal.run(described, "--set", CRASH).text()).doesNotContain("Nothing goes wrong");
  }

  @ParameterizedTest
  @CsvSource({"< 5s, 0, 2, 0", "< 1s, 1, 1, 1"})
  void junitXmlHasACaseForEachSeed(String limit, int exit, int cases, int failures)
      throws IOException {
    Path xml = terminal.folder().resolve("report.xml");
    String gate = "checks=[{ timeToRecover: '" + limit + "' }]";

    Screen screen =
        terminal.run(
            RAFT,
            "--set",
            CRASH,
            "--set",
            gate,
            "--test-count",
            "2",
            "--junit-xml",
            xml.toString());

    assertThat(screen.exit()).isEqualTo(exit);
    assertThat(Files.readAllLines(xml))
        .filteredOn(line -> line.contains("<testcase "))
        .hasSize(cases);
    assertThat(Files.readAllLines(xml))
        .filteredOn(line -> line.contains("<failure "))
        .hasSize(failures);
  }
}
