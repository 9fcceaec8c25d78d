package dev.faultline.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.random.KeyedRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NodeIdMapTest {
  private final NodeIdMap<String> names = new NodeIdMap<>();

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

  @Test
  void replacesAndRemovesValuesLikeAMap() {
    Map<NodeId, String> expected = new HashMap<>();
    KeyedRandom random = new KeyedRandom(1);
    for (int step = 1; step <= 20_000; step++) {
      NodeId node = NodeId.of("n" + random.nextInt(300));
      String value = "v" + step;
      assertThat(names.getOrDefault(node, "none")).isEqualTo(expected.getOrDefault(node, "none"));
      switch (random.nextInt(3)) {
        case 0 -> assertThat(names.put(node, value)).isEqualTo(expected.put(node, value));
        case 1 ->
            assertThat(names.computeIfAbsent(node, absent -> value))
                .isEqualTo(expected.computeIfAbsent(node, absent -> value));
        default -> {
          names.remove(node);
          expected.remove(node);
        }
      }
      if (step % 5_000 == 0) {
        names.clear();
        expected.clear();
      }
      assertThat(names.size()).isEqualTo(expected.size());
    }
  }
}
