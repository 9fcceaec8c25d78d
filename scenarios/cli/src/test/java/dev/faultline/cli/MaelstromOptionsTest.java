package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.testkit.ProbeProtocol.Behaviour;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What needs no process of a node. */
class MaelstromOptionsTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "test --bin x -w ecko | did you mean 'echo'?",
        "fuzz --bin x -w echo --node-count 0 | --node-count: expected a whole number of at least 1, got '0'",
        "run --bin x -w echo --node-count 999999999 | --node-count: expected",
        "test --bin x -w echo --time-limit 10s | --time-limit: expected a number of seconds",
        "test --bin x -w echo --rate NaN | --rate: expected a number from 0",
        "test --bin x -w echo --concurrency n2 | --concurrency: expected a number of clients such as 10, or 2n",
        "test --bin x -w echo --concurrency 999999999n | --concurrency: expected",
        "test --bin x -w echo --latency=-1 | --latency: expected a number of milliseconds",
        "test --bin x -w echo --latency-dist normal | --latency-dist: expected constant, uniform or exponential",
        "test --bin x -w echo --nemesis partition,partitions | did you mean 'partition'?",
        "test --bin x -w echo --nemesis none,kill | --nemesis: expected either faults or none",
        "test --bin x -w echo --nemesis-interval 0 | --nemesis-interval: expected a number of seconds",
        "test --bin x -w echo --topology tre | did you mean 'tree'?",
        "test --bin x -w echo --availability 99 | --availability: expected total, or a number from 0 to 1",
        "test --bin x -w echo --consistency-models causal | --consistency-models: cannot check",
        "test --bin x -w echo --nodes n1,,n2 | --nodes: expected names",
        "test --bin x -w echo --test-count 0 | --test-count: expected at least 1",
        "fuzz --bin x -w echo --test-count 2 --seeds 3 | --test-count cannot be combined with --seeds",
        "test --bin 'x -w echo | --bin: expected an existing file, or a command whose quotes are closed",
        "test --bin= -w echo | --bin: expected the program of a node",
        "run lost.yaml --bin x | lost.yaml: there is no such file",
        "fuzz --bin x -w echo lost.yml | --workload cannot be combined with a scenario file",
        "run node.js lost.yaml --bin node | 'node.js' is an unexpected argument beside a scenario file",
        "test -w echo | --workload needs --bin",
        "run raft/calm --rate 5 | --rate needs --bin; to change a scenario, use --set",
        "fuzz | missing required parameter: 'SCENARIO' or --bin"
      })
  void aBadValueGetsOneLine(String command, String expected) {
    Path out = folder.resolve("out");
    Answer answer = Shell.in(folder).run((command + " --out=" + out).split(" "));

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err().lines()).singleElement().asString().contains(expected);
    assertThat(out).doesNotExist();
  }

  @Test
  void onlyAScenarioOfMaelstromTakesAnotherNode() {
    Shell shell = Shell.in(folder);
    Answer answer = shell.probe("run", shell.scenario(Behaviour.SOUND), "--bin=x", "--no-files");

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err()).contains("--bin: expected a scenario of maelstrom", "one of probe");
  }

  @Test
  void aTestCountRunsConsecutiveSeeds() {
    Shell shell = Shell.in(folder);
    Answer answer =
        shell.probe(
            "run", shell.scenario(Behaviour.SOUND), "--seed=4", "--test-count=2", "--no-files");

    assertThat(answer.code()).isZero();
    assertThat(answer.out().lines().filter(line -> line.contains("replay")))
        .satisfiesExactly(
            first -> assertThat(first).contains("--seed 4"),
            second -> assertThat(second).contains("--seed 5"));
  }

  @Test
  void aTestCountStopsAtTheFirstFailure() {
    Shell shell = Shell.in(folder);
    Path failing = shell.scenario(Behaviour.SOUND, "checks: [{ latency: { max: \"< 1us\" } }]");
    Answer answer = shell.probe("run", failing, "--test-count=3", "--no-files");

    assertThat(answer.code()).isEqualTo(1);
    assertThat(answer.out()).containsOnlyOnce("VIOLATION");
  }
}
