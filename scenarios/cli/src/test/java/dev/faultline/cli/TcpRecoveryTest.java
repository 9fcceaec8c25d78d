package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What TCP delivers when the recovery phase begins. */
class TcpRecoveryTest {
  /** The first process of c1 leaves requests in its sockets, and the second opens new ones. */
  private static final String KILLED_BEHIND_A_PARTITION =
      """
      duration: 30s
      system: { protocol: counter, nodes: 2, config: { kind: pn-counter } }
      network: { tcp: true }
      workload: { service: counters, clients: 1, rate: 5/s, keys: { count: 1 }, mix: { increment: 100% } }
      faults:
        - { at: 1s, partition: [[c1], [n1, n2]] }
        - { at: 20s, for: 1s, kill: { target: c1 } }
      """;

  @TempDir Path folder;

  @Test
  void aDeadProcessDoesNotWaitForItsBackOff() {
    Shell shell = Shell.in(folder);
    Path file = shell.write("case.yaml", KILLED_BEHIND_A_PARTITION);

    String trace = shell.run("trace", file.toString(), "--from", "30s").out();

    assertThat(
            trace
                .lines()
                .filter(line -> line.matches(" *30s .* handles CounterRequest.*"))
                .map(line -> line.replaceAll(".*life=(-?\\d+).*", "$1"))
                .distinct())
        .hasSize(2);
  }
}
