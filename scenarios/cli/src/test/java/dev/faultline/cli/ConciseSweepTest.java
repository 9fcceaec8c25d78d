package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.output.support.ExitCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The default output of {@code sweep}. */
class ConciseSweepTest {
  private static final String POOL =
      """
      duration: 3s
      system: { protocol: balancer, nodes: 4 }
      network: { latency: 1ms }
      workload: { clients: 2, rate: 100/s, work: { exponential: { mean: 10ms } }, timeout: 10s }
      checks: [balancer, { latency: { p99: "< 200ms" } }]
      recovery: false
      """;

  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void writeScenario() {
    shell = Shell.in(folder).concise();
    shell.write("library/pool.yaml", POOL);
  }

  private Answer sweep(String options, String... more) {
    List<String> words = new ArrayList<>(List.of("sweep", "pool"));
    words.addAll(List.of(options.split(" ", -1)));
    words.addAll(List.of(more));
    return shell.run(words.toArray(String[]::new));
  }

  @Test
  void theOnlySettingThatPassesIsNamedWithTheLimit() {
    Answer answer =
        sweep(
            "--no-files --seeds 3 --vary network.latency=1ms,200ms --vary workload.rate=50/s,100/s");

    assertThat(answer.out())
        .startsWith("DONE  Only latency 1ms keeps p99 under 200 ms with rate up to 100/s")
        .containsPattern("p99 \\(limit < 200 ms\\) by rate +50/s +100/s\n")
        .containsPattern("latency 1ms +✓ [0-9. ]+ms +✓ ")
        .containsPattern("latency 200ms +✗ [0-9. ]+m?s +✗ ")
        .contains("Reproduce: ./faultline run pool --seed 1 ");
    assertThat(answer.out().lines()).hasSizeLessThanOrEqualTo(16);
    assertThat(answer.err()).doesNotContain("progress: 0 of");
  }

  @Test
  void aCrossBesideAFigureWithinItsLimitIsExplained() {
    Answer answer =
        sweep(
            "--no-files --seeds 1 --vary network.latency=1ms,200ms --vary workload.rate=50/s,100/s",
            "--set=checks=[{ latency: { p99: '< 200ms' } }, { facts: { Executed: '>= 200' } }]");

    assertThat(answer.out()).contains("✗ also marks a point that fails facts");
  }

  @Test
  void settingsThatDifferOnlyByChanceHaveNoWinner() {
    for (int seeds : List.of(1, 2, 3)) {
      String out =
          sweep("--no-files --vary system.config.policy=random,weighted-random --seeds " + seeds)
              .out();

      assertThat(out).startsWith("DONE  All checks hold; no clear winner");
      assertThat(out).endsWith("policy=random,weighted-random --seeds 10\n");
    }
  }

  @Test
  void theTableHasTheFigureThatNamesTheWinner() {
    String out =
        sweep(
                "--no-files --set checks=null --vary network.latency=1ms,50ms --vary workload.rate=50/s,100/s")
            .out();

    assertThat(out)
        .startsWith("DONE  latency 1ms has a lower p50 than latency 50ms at ")
        .contains("(one seed)", "  p50 by rate ", "More seeds: ");
  }

  @Test
  void thereIsNothingToOpenWithoutFiles() {
    Answer answer = sweep("--open --no-files");

    assertThat(answer.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(answer.err()).contains("--open cannot be combined with --no-files");
  }

  @Test
  void aNarrowMissNamesNoWinner() {
    Answer answer =
        sweep(
            "--no-files --seeds 2 --set workload.work=1ms --vary network.latency=1ms,1100us"
                + " --vary workload.rate=50/s,60/s --quiet --set",
            "checks=[{ latency: { p50: '< 5200us' } }]");

    assertThat(answer.out())
        .startsWith(
            "DONE  4 of 8 runs failed latency.p50; 2 seeds do not show which setting is best");
  }

  @Test
  void aFasterSettingThatMissesAGateIsNoWinner() {
    Answer answer =
        sweep(
            "--no-files --vary network.latency=1ms,50ms --vary workload.rate=50/s,100/s -q --set",
            "checks=[{ latency: { p50: '> 50ms' } }]");

    assertThat(answer.out()).startsWith("DONE  2 of 4 runs failed latency.p50; ");
  }

  @Test
  void aLimitIsStatedWithItsOneSeed() {
    assertThat(sweep("--no-files --vary workload.rate=100/s,600/s").out())
        .startsWith("DONE  All checks hold with rate up to 100/s (one seed)")
        .containsPattern("\n  limit +< 200 ms\n")
        .containsPattern("\n  600/s .* ✗ p99");
  }

  /** About 300 operations arrive, and each of them misses the limit on latency. */
  @Test
  void aCheckThatFewerSeedsMissHasItsOwnCount() {
    String options = "--no-files --seeds 8 --vary network.latency=60ms,70ms --set";
    String count = "{ facts: { Executed: '>= 300' } }";
    Matcher alone =
        Pattern.compile("✗ ([1-7])/8 seeds: facts.Executed\n")
            .matcher(sweep(options, "checks=[" + count + "]").out());

    assertThat(alone.find()).isTrue();
    assertThat(sweep(options, "checks=[{ latency: { p99: '< 200ms' } }, " + count + "]").out())
        .containsPattern(
            "✗ 8/8 seeds: (p99, )?facts.Executed \\(" + alone.group(1) + " seeds?\\)\n");
  }

  @Test
  void aMissFailsOnRequest() {
    Answer answer = sweep("--no-files --seeds 2 --set network.latency=200ms --fail-on-miss -q");

    assertThat(answer.code()).isEqualTo(ExitCode.NOT_AS_EXPECTED);
    assertThat(answer.out()).isEqualTo("FAILED  2 of 2 runs failed latency.p99\n");
    assertThat(answer.err()).isEmpty();
  }

  @Test
  void undecidedRunsAreCountedBesideFailedOnes() {
    Answer answer =
        sweep(
            "--no-files --vary network.latency=1ms,2ms,200ms --fail-on-miss -q --set",
            "faults=[{ on: { disk: after-sync, nth: 1000000 }, crash: { target: all } }]");

    assertThat(answer.code()).isEqualTo(ExitCode.NOT_AS_EXPECTED);
    assertThat(answer.out())
        .startsWith("FAILED  1 of 3 runs failed latency.p99, and 2 reached no verdict");
  }

  @Test
  void aFaultThatNeverActedIsInTheFirstLine() {
    String out =
        sweep(
                "--no-files --set checks=null --set",
                "faults=[{ at: 1s, for: 1s, crash: { target: s1 } },"
                    + " { at: 1500ms, for: 100ms, crash: { target: s1 } }]")
            .out();

    assertThat(out.lines().findFirst().orElseThrow()).contains("a fault never acted");
    assertThat(out).containsPattern("\n  never acted +crash s1");
  }

  @Test
  void mergedShardsHaveTheDetailThatMergeIsGiven() {
    String out = shell.file("out").toString();
    sweep("--seeds 2 --quiet --open --shard 1/2 --out", out);
    sweep("--seeds 2 --verbose --shard 2/2 --out", out);

    assertThat(shell.run("merge", out + "/parts", "--out", out, "--quiet").out())
        .startsWith("DONE  All checks hold in 2 runs")
        .hasLineCount(1);
    assertThat(shell.run("merge", out + "/parts", "--out", out).out())
        .endsWith(shell.file("out/pool/sweep/report.html") + "\n");
    assertThat(shell.run("merge", out + "/parts", "--out", out, "--verbose").out())
        .startsWith("DONE  pool  1 point × 2 seeds");
  }
}
