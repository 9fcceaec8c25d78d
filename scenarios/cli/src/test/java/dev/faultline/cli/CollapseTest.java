package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Systems whose backlog grows after the faults. */
class CollapseTest {
  @TempDir private Path folder;

  private String scenario(Shell shell, String text) {
    shell.write("pool.yaml", text);
    return shell.file("pool.yaml").toString();
  }

  @Test
  void requestsThatWaitedBehindADelayedMessageAreNoOverload() {
    Shell shell = Shell.in(folder);
    String file =
        scenario(
            shell,
            """
            duration: 20s
            system: { protocol: balancer, nodes: { servers: 2, balancers: 1 } }
            network: { fifo: true }
            workload: { clients: 2, rate: 20/s, work: 10ms, timeout: 2s }
            faults: [{ at: 15s, for: 5s, duplicate: { to: b1, message: Call, count: 100, after: 3s } }]
            """);

    assertThat(shell.run("run", file, "--no-files").out()).startsWith("PASS");
  }

  @Test
  void aSweepPassesOverACollapsedPointAndNamesTheLeastSize() {
    Shell shell = Shell.in(folder);
    String file =
        scenario(
            shell,
            """
            duration: 8s
            system:
              protocol: balancer
              nodes: { servers: 2 }
              config:
                policy: least-requests
                health: { outliers: { consecutiveErrors: 5 } }
                clients: { attemptTimeout: 200ms, retries: { attempts: 4 } }
            workload: { clients: 2, rate: 150/s, work: 10ms, timeout: 2s }
            faults: [{ at: 1s, for: 4s, crash: { target: s1 } }]
            """);

    Answer answer =
        shell.run(
            "sweep",
            file,
            "--vary=system.nodes.servers=2,4,5",
            "--seeds=1",
            "--jobs=1",
            "--out=" + shell.file("out"));

    assertThat(answer.code()).as(answer.out() + answer.err()).isZero();
    assertThat(answer.out().replaceAll("\\s+", " "))
        .contains(
            "missed: liveness",
            "with at least 4 servers",
            "its backlog only grows",
            "in the 8s after the fault phase");
    assertThat(answer.err().lines())
        .endsWith(
            "faultline: progress: 0 of 3 runs",
            "faultline: progress: 1 of 3 runs; servers 5, seed 1: hold",
            "faultline: progress: 2 of 3 runs; servers 4, seed 1: hold",
            "faultline: progress: 3 of 3 runs; servers 2, seed 1: missed");
    assertThat(shell.file("out/pool/sweep-servers/sweep.md"))
        .content()
        .contains("with at least 4 servers");
    assertThat(shell.file("out/pool/sweep-servers/sweep.svg"))
        .content()
        .contains("All checks hold with at least 4 servers (one seed)");
  }

  /** The server is cold at the start too, so the run without faults has a backlog as well. */
  @ParameterizedTest
  @CsvSource({"8s, 6s", "30s, 28s"})
  void aBacklogMayGrowWhileAServerIsStillCold(String duration, String crash) {
    Shell shell = Shell.in(folder);
    String file =
        scenario(
            shell,
            """
            duration: %s
            system: { protocol: balancer, nodes: 1, config: { coldStart: 40s } }
            workload: { clients: 2, rate: 300/s, work: 2ms, timeout: 1s }
            faults: [{ at: %s, for: 1s, crash: { target: s1 } }]
            """
                .formatted(duration, crash));

    Answer answer = shell.run("run", file, "--no-files");

    assertThat(answer.code()).as(answer.out() + answer.err()).isZero();
  }
}
