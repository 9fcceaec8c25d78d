package dev.faultline.maelstrom.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.maelstrom.testing.FakeCluster;
import dev.faultline.maelstrom.testing.FakeNode;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LogFactsTest {
  @Test
  void aFaultFindsTheLeaderByItsLog() {
    FakeCluster cluster =
        new FakeCluster(node ->
            node.after(
                Duration.ofMillis(500),
                () -> node.log(node.id().equals("n1") ? "leading term 4" : "following")));

    cluster.run(
        """
        duration: 2s
        system: { protocol: maelstrom, nodes: 3, config: { command: node, facts: { leader: 'term (\\d+)' } } }
        faults:
          - { at: 1s, for: 100ms, crash: { target: leader } }
        """);

    assertThat(cluster.launched()).hasSize(4).last().extracting(FakeNode::id).isEqualTo("n1");
  }
}
