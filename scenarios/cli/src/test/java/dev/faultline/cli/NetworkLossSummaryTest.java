package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A summary shows the loss that is no fault. */
class NetworkLossSummaryTest {
  @TempDir Path folder;

  private String summary(String protocol, String network) {
    String scenario =
        """
        duration: 1s
        system: { protocol: %s }
        network: { %s }
        workload: { clients: 1, rate: 5/s }
        """
            .formatted(protocol, network);
    return Shell.in(folder).runText(scenario, List.of()).out();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          balancer | loss: 2%                         | 2 % of messages lost, retransmitted by TCP
          balancer | loss: 2%, tcp: false             | 2 % of messages lost, not retransmitted
          raft     | loss: 0.5%, corrupt: 1%          | 0.5 % of messages lost, 1 % corrupted, not retransmitted
          raft     | loss: 2%, tcp: true              | 2 % of messages lost, retransmitted by TCP
          raft     | links: [{ from: n1, loss: 10% }] | up to 10 % of messages lost, not retransmitted
          raft     | links: [{ from: n1, loss: 10% }, { from: n1, to: n2, loss: 90% }] | up to 10 % of messages lost, not retransmitted
          raft     | burst: { good: 9s, bad: 1s, loss: 90% } | 90 % of messages lost in bursts, not retransmitted
          """)
  void oneRowHasTheLossAndTheTransport(String protocol, String network, String row) {
    assertThat(summary(protocol, network)).containsPattern("\n  network +" + row + "\n");
  }

  @Test
  void aNetworkWithoutLossHasNoRow() {
    assertThat(summary("raft", "latency: 2ms")).doesNotContain("\n  network ");
  }
}
