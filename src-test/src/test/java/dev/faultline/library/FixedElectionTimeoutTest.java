package dev.faultline.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class FixedElectionTimeoutTest {
  private static final String ADVICE = "set it to 500ms..1s, which is what etcd means by 500ms";

  private static String output(String electionTimeout, int nodes) {
    return InProcess.run(
            "run",
            "raft/calm",
            "--no-files",
            "--set=recovery=false",
            "--set=system.nodes=" + nodes,
            "--set=network.latency=1ms",
            "--set=system.config.electionTimeout=" + electionTimeout)
        .output()
        .replaceAll("\\s+", " ");
  }

  @Test
  void aTimeoutWithoutARangeThatElectsNobodyIsNamed() {
    assertThat(output("500ms", 3)).contains("no leader was elected", ADVICE);
  }

  @Test
  void aTimeoutThatElectsALeaderIsNotQuestioned() {
    assertThat(output("500ms", 1)).startsWith("PASS").doesNotContain("no random range");
    assertThat(output("500ms..1s", 3)).startsWith("PASS").doesNotContain("no random range");
  }
}
