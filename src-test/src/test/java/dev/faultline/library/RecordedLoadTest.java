package dev.faultline.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
class RecordedLoadTest {
  @Test
  void onlyAnOverrideOfARecordedRateCausesAWarning(@TempDir Path out) {
    String recording = out.resolve("raft-calm/seed-1").toString();

    assertThat(
            InProcess.run("run", "raft/calm", "--set", "workload.rate=5/s", "--out", out.toString())
                .output())
        .doesNotContain("does not change");
    assertThat(InProcess.run("run", recording, "--no-files").output())
        .doesNotContain("does not change");
    assertThat(InProcess.run("run", recording, "--no-files", "--set", "workload.rate=1/s").output())
        .contains("workload.rate does not change");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run --set workload.rate=900/s",
        "run --set workload.mix={\"put\":100%}",
        "run --set workload.keys.count=1",
        "run --set workload.clients=200",
        "run --set pacing.rate=1/s",
        "fuzz --seeds 1 --set workload.rate=900/s",
        "sweep --seeds 1 --vary workload.rate=5/s,900/s"
      })
  void gatesAreNotJudgedUnderALoadThatWasNotApplied(String command, @TempDir Path out) {
    InProcess.run(
        "run",
        "raft/calm",
        "--set=workload.rate=5/s",
        "--set=checks=[{ availability: { atLeast: 90% } }]",
        "--out=" + out);
    List<String> arguments = new ArrayList<>(List.of(command.split(" ", -1)));
    arguments.addAll(1, List.of(out.resolve("raft-calm/seed-1").toString(), "--no-files"));

    InProcess.Done done = InProcess.run(arguments.toArray(String[]::new));

    assertThat(done.output()).contains("set it in the original scenario");
    assertThat(done.exit()).isEqualTo(64);
  }
}
