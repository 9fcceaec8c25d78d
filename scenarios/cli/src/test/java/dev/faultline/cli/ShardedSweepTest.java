package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.testkit.ProbeProtocol.Behaviour;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A merge of the shards of {@code sweep} against the same sweep on one machine. */
@Tag("system")
class ShardedSweepTest extends Sharding {
  private List<String> sweep(Behaviour behaviour, String... options) {
    List<String> words = new ArrayList<>(List.of("sweep", shell.scenario(behaviour).toString()));
    words.addAll(List.of(options));
    return words;
  }

  @Test
  void tablesChartsAndExitCodeAreThoseOfOneMachine() throws IOException {
    String scenario =
        """
        name: sizing
        duration: 3s
        system: { protocol: balancer, nodes: 3 }
        workload: { rate: 50/s }
        faults: [{ at: 1s, for: 200ms, pause: { target: s1 } }]
        checks: [{ latency: { p99: "< 500ms" } }]
        """;
    List<String> command =
        List.of(
            "sweep",
            shell.write("sizing.yaml", scenario).toString(),
            "--vary=system.config.policy=random,p2c",
            "--vary=workload.rate=20/s,60/s,2000/s",
            "--seeds=2",
            "--fail-on-miss");
    Answer alone = run(shell, "out", command);
    Map<String, String> expected = takeResults();
    allShards(command, 5);

    Answer merged = merge();

    assertThat(alone.code()).as(alone.err()).isEqualTo(1);
    assertThat(merged.out()).isEqualTo(alone.out());
    assertThat(takeResults()).isEqualTo(expected);
    assertThat(merged.code()).isEqualTo(1);
  }

  @Test
  void anInterruptedShardLeavesTheSweepIncompleteAndResumes() {
    List<String> command = sweep(Behaviour.SOUND, "--seeds=6");
    Answer first = run(shell.with(new Impatience(0)), "machines/1", command, "--shard=1/2");
    shard(command, 2, 2);

    Answer incomplete = merge();
    shard(command, 1, 2);
    Answer repeated = shard(command, 2, 2);

    assertThat(first.code()).isEqualTo(2);
    assertThat(incomplete.err()).contains("shard 1/2 ended early").doesNotContain("progress");
    assertThat(incomplete.code()).isEqualTo(2);
    assertThat(repeated.err()).doesNotContain("progress");
    assertThat(merge().code()).isZero();
  }

  @Test
  void aHangIsNamedByTheShardAndTheMerge() {
    List<String> command = sweep(Behaviour.LOOPING, "--hang-after=200ms");
    Answer first = shard(command, 1, 1);

    Answer merged = merge();

    assertThat(List.of(first, merged))
        .allSatisfy(answer -> {
          assertThat(answer.err()).contains("a handler of seed 1 never returned", "--seed 1");
          assertThat(answer.code()).isEqualTo(1);
        });
  }

  @Test
  void outOfMemoryIsNamedByTheShardAndTheMerge() {
    Answer first = shard(sweep(Behaviour.HOARDING), 1, 1);

    assertThat(List.of(first, merge()))
        .allSatisfy(answer -> {
          assertThat(answer.err()).contains("seed 1 could not be run", "OutOfMemoryError");
          assertThat(answer.code()).isEqualTo(70);
        });
  }

  @Test
  void badInputGetsOneLine() throws IOException {
    List<String> command = sweep(Behaviour.SOUND, "--seeds=4");
    assertBadInput(run(shell, "out", command, "--shard=1/2", "--no-files"), "--no-files cannot");
    allShards(command, 2);

    assertBadInput(merge("--junit-xml", path("x.xml")), "expected the shard results of fuzz");
    assertBadInput(merge("--jobs=0"), "--jobs", "merge --help");
    shell.scenario(Behaviour.SOUND, "seed: 9");
    assertBadInput(merge(), "has different contents here");
    shell.scenario(Behaviour.SOUND);
    Files.delete(part(2, 2).resolveSibling("runs.journal"));
    assertBadInput(merge(), "runs.journal in its folder is incomplete");
    assertThat(folder.resolve("out")).doesNotExist();
  }
}
