package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.output.support.ExitCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The default output of {@code compare}. */
class ConciseComparisonTest {
  private static final String CLUSTER =
      """
      duration: 4s
      system: { protocol: raft, nodes: 3 }
      network: { latency: 1ms }
      workload: { clients: 8, rate: 50/s }
      checks: [linearizable]
      """;

  private static final String EARLY_READ =
      """
      duration: 3s
      system: { protocol: raft, nodes: 1, flaw: R31 }
      disk: { sync: 20ms }
      workload: { clients: 6, rate: 200/s, keys: { count: 2 } }
      faults: [{ every: 1s, for: 10ms, crash: { target: n1 } }]
      expect: violation
      """;

  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void open() {
    shell = Shell.in(folder).concise();
    shell.write("library/cluster.yaml", CLUSTER);
  }

  private Answer compare(String variant, String... more) {
    List<String> words = new ArrayList<>(List.of("compare", "cluster", "--with", variant));
    words.addAll(more.length == 0 ? List.of("--no-files") : List.of(more));
    return shell.run(words.toArray(String[]::new));
  }

  /** Runs the command on the last line, which must have no quoted words. */
  private Answer follow(Answer answer) {
    String command = answer.out().lines().toList().getLast().replaceFirst(".*\\./faultline ", "");
    return shell.run((command + " --no-files").split(" ", -1));
  }

  @Test
  void aMuchLongerStartUpIsNamedBecauseTheFiguresLeaveItOut() {
    assertThat(compare("system.config.electionTimeout=1s..2s").out().replaceAll("\\s+", " "))
        .containsPattern(
            "1s..2s: a longer start-up, so its figures leave out the first \\d\\d operations");
    assertThat(compare("system.config.heartbeat=40ms").out()).doesNotContain("start-up");
  }

  @Test
  void aSmallDifferenceHasNoWinnerAndLeadsToASweep() {
    Answer answer = compare("system.config.heartbeat=40ms");

    assertThat(answer.out())
        .startsWith("DONE  No clear winner in availability or latency (one seed)\n")
        .endsWith("sweep cluster --vary system.config.heartbeat=50ms,40ms --seeds 10\n");
    assertThat(answer.out().lines()).hasSizeLessThanOrEqualTo(16).allMatch(it -> it.length() <= 96);
    assertThat(follow(answer).out()).startsWith("DONE  All checks hold; no clear winner");
  }

  @ParameterizedTest
  @ValueSource(strings = {"availability: { atLeast: 50% }", "writesLost: '<= 100'"})
  void lostWritesAreListedOnceAndAreNoDrawbackOfTheRunThatLosesFewer(String gate) {
    shell.write(
        "library/cluster.yaml",
        """
        duration: 10s
        system: { protocol: primary-backup, nodes: 3, config: { mode: asynchronous } }
        network: { fifo: true, links: [{ from: [n1, n2, n3], to: [n1, n2, n3], latency: 50ms }] }
        workload: { clients: 10, rate: 100/s, mix: { put: 100%% } }
        faults: [{ at: 3s, for: 2s, crash: { target: leader } }]
        checks: [{ %s }]
        """
            .formatted(gate));

    assertThat(compare("network.latency=10ms").out())
        .startsWith(
            "DONE  cluster has a lower p50 than network.latency=10ms (one seed); all lose acknowledged writes\n")
        .containsOnlyOnce("cluster: 7 acknowledged writes");
  }

  @Test
  void aDifferenceThatSeedsMayExplainIsStatedWithoutAWinner() {
    String range = "o clear winner, although p50 ranges from 4 ms to 1\\d\\S* ms \\(one seed\\)";

    assertThat(compare("network.latency=3ms").out()).containsPattern("^DONE  N" + range);
    assertThat(
            shell
                .run(
                    "sweep", "cluster", "--vary=network.latency=1ms,3ms", "--seeds=1", "--no-files")
                .out())
        .containsPattern("^DONE  All checks hold; n" + range);
  }

  @Test
  void aLargeDifferenceIsNamedWithItsOneSeed() {
    assertThat(compare("network.latency=10ms", "--no-files", "--quiet").out())
        .isEqualTo("DONE  cluster has a lower p50 than network.latency=10ms (one seed)\n");
  }

  @Test
  void anOutageAgainstNoneIsNamedWithItsProblems() {
    Answer answer =
        compare(
            "system.nodes=5",
            "--no-files",
            "--set",
            "duration=14s",
            "--set",
            "faults=[{ at: 2s, for: 9s, crash: { target: [n1, n2] } }]");

    assertThat(answer.out())
        .startsWith("DONE  Only nodes=5 kept serving without an outage (one seed)\n")
        .containsPattern("unchecked +cluster: low availability")
        .containsOnlyOnce("[faults/beyond-budget]");
  }

  @Test
  void theSameSystemUnderAnotherNameHasNoWinner() {
    shell.write("library/twin.yaml", CLUSTER);

    assertThat(shell.run("compare", "cluster", "twin", "--no-files", "--quiet").out())
        .isEqualTo("DONE  No clear winner in availability or latency (one seed)\n");
  }

  @Test
  void aCrashThatHappensToHitOneLeaderHasNoWinner() {
    shell.write(
        "library/cluster.yaml",
        """
        duration: 6s
        system: { protocol: raft, nodes: 3, config: { electionTimeout: 1s..2s } }
        network: { latency: 1ms }
        workload: { clients: 4, rate: 30/s, timeout: 200ms }
        faults: [{ at: 3s, for: 2s, crash: { target: n1 } }]
        recovery: false
        """);
    List<String> answers =
        IntStream.rangeClosed(1, 6)
            .mapToObj(seed -> compare("system.nodes=5", "--no-files", "-q", "--seed=" + seed).out())
            .toList();

    assertThat(answers)
        .anyMatch(it -> it.startsWith("DONE  No winner, because a fault hit the leader only in "))
        .allMatch(it -> it.startsWith("DONE  No "));
  }

  @Test
  void aMissedGateComesFirstWithItsValueAndLimit() {
    String gate = "checks=[{ latency: { p50: '< 20ms' } }]";
    Answer answer = compare("network.latency=10ms", "--no-files", "--set", gate);

    assertThat(answer.code()).isEqualTo(ExitCode.NOT_AS_EXPECTED);
    assertThat(answer.out())
        .startsWith("VIOLATION  network.latency=10ms violates latency.p50 (one seed)\n")
        .containsPattern("\n  limit +< 20 ms\n")
        .containsPattern("violated +network.latency=10ms: p50 of \\d+ operations is \\d");
  }

  @Test
  void theLimitOfOneRunIsNotShownAsThatOfAll() {
    shell.write(
        "library/gated.yaml", CLUSTER.replace("linearizable", "{ latency: { p50: '< 20ms' } }"));

    assertThat(shell.run("compare", "gated", "cluster", "--no-files").out())
        .startsWith("DONE")
        .doesNotContainPattern("\n  limit ");
  }

  @Test
  void aWarningThatCountsAsAnErrorFails() {
    Answer answer =
        compare(
            "diagnostics.error=[faults]",
            "--no-files",
            "--set",
            "faults=[{ at: 2s, for: 100ms, crash: { target: [n1, n2] } }]");

    assertThat(answer.code()).isEqualTo(ExitCode.NOT_AS_EXPECTED);
    assertThat(answer.out()).startsWith("FAILED  diagnostics.error=[faults] has an error\n");
  }

  @Test
  void aMissingViolationFails() {
    assertThat(compare("expect=violation", "--no-files", "--quiet").out())
        .isEqualTo("FAILED  expect=violation passes, but is expected not to\n");
  }

  @Test
  void differentWorkHasNoWinner() {
    assertThat(compare("system.serviceTime=3ms").out())
        .startsWith("DONE  No winner, because the runs do different work\n");
  }

  @Test
  void aLossyNetworkIsShown() {
    assertThat(compare("network.loss=1%").out())
        .containsPattern("network +with network.loss=1%: 1 % of messages lost");
  }

  @Test
  void runsThatNoSweepHasLeadToAnotherSeed() {
    shell.write("library/other.yaml", CLUSTER.replace("latency: 1ms", "latency: 2ms"));
    Answer answer = shell.run("compare", "cluster", "other", "--no-files");

    assertThat(answer.out())
        .contains("other: its own network")
        .endsWith("Next seed: ./faultline compare cluster other --seed 2\n");
    assertThat(follow(answer).out()).contains("\nSeed 2, no faults.\n");
  }

  @Test
  void theReportIsNamed() {
    Path out = shell.file("out");
    Path page = out.resolve("cluster/comparison-seed-1/report.html");

    assertThat(compare("system.nodes=5", "--out", out.toString()).out())
        .contains("Report:     " + page + "\n");
    assertThat(page).exists();
  }

  @Test
  void thereIsNothingToOpenWithoutFiles() {
    Answer answer = compare("system.nodes=5", "--open", "--no-files");

    assertThat(answer.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(answer.err()).contains("--open cannot be combined with --no-files");
  }

  @Test
  void aVariantThatInheritsAnExpectedViolationLeadsToItsOwnExpectation() {
    shell.write("library/cluster.yaml", EARLY_READ);

    Answer answer = compare("system.flaw=none");

    assertThat(answer.code()).isEqualTo(ExitCode.NOT_AS_EXPECTED);
    assertThat(answer.out())
        .containsPattern("Expect a pass: .* --with 'system.flaw=none expect=pass'\n");
    Answer amended = compare("system.flaw=none expect=pass");
    assertThat(amended.code()).isZero();
    assertThat(amended.out()).doesNotContain("Expect a pass");
  }

  @Test
  void aRunThatPassesWithAFlawNamesTheScenarioThatShowsIt() {
    shell.write("library/raft/flaw-r31-early-read.yaml", EARLY_READ);

    assertThat(shell.run("run", "cluster", "--set=system.flaw=R31", "--no-files").out())
        .startsWith("PASS")
        .containsPattern("Flaw shows in: +./faultline run raft/flaw-r31-early-read\n");
    assertThat(shell.run("run", "raft/flaw-r31-early-read", "--no-files").out())
        .startsWith("VIOLATION")
        .doesNotContain("Flaw shows in");
  }
}
