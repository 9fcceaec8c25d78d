package dev.faultline.reports.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Names of nodes in a sentence. */
class NodeListFormatterTest {
  private static List<NodeId> nodes(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(number -> NodeId.of("n" + number)).toList();
  }

  @Test
  @DisplayName("few nodes are named, of many the first")
  void joined() {
    assertThat(NodeListFormatter.joined(nodes(1))).isEqualTo("n1");
    assertThat(NodeListFormatter.joined(nodes(3))).isEqualTo("n1, n2 and n3");
    assertThat(NodeListFormatter.joined(nodes(1_000)))
        .isEqualTo("n1, n2, n3, n4, n5, n6, n7 and 993 others");
  }
}
