package dev.faultline.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NodeTableTest {
  private final NodeTable<String> names = new NodeTable<>();

  @Test
  void findsEachOfManyNodesAndNoOther() {
    List<NodeId> nodes = IntStream.range(0, 5_000).mapToObj(i -> NodeId.of("n" + i)).toList();

    nodes.forEach(node -> names.add(node, node.name()));

    assertThat(names.size()).isEqualTo(5_000);
    assertThat(nodes).allMatch(node -> node.name().equals(names.get(node)));
    assertThat(names.get(NodeId.of("c1"))).isNull();
  }

  @Test
  void refusesASecondNodeOfTheSameName() {
    names.add(NodeId.of("n1"), "first");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> names.add(NodeId.of("n1"), "second"))
        .withMessage("there are two nodes named n1");
  }
}
