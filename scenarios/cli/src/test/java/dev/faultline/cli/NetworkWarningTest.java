package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetworkWarningTest {
  private static final String CAUSE =
      "warning: a round trip takes 400ms, but electionTimeout is at most 300ms:"
          + " no server can win an election\n";

  @TempDir private Path folder;

  @Test
  @DisplayName("where nobody can be elected, a run names the cause, once")
  void namesTheCause() {
    Shell shell = Shell.in(folder);
    String file =
        shell
            .write(
                "slow.yaml",
                """
                system: { protocol: raft, nodes: 5 }
                network: { latency: 200ms }
                workload: { clients: 4, rate: 10/s }
                duration: 5s
                """)
            .toString();
    Answer run = shell.run("run", file, "--no-files");
    assertThat(run.complaints()).isEqualTo("faultline: " + CAUSE);
    assertThat(shell.run("validate", file).complaints()).isEqualTo(file + ": " + CAUSE);

    String fitting = "system.config.electionTimeout=2s..4s";
    assertThat(shell.run("run", file, "--no-files", "--set", fitting).complaints()).isEmpty();
  }
}
