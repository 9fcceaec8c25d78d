package dev.faultline.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.values.NodeId;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Labels stay short enough for a line and a chart. */
class FaultLabelsTest {
  @Test
  void aFewNodesAreNamedOneByOne() {
    assertThat(pause("n1 n2 n3 n4 n5")).isEqualTo("pause n1 n2 n3 n4 n5");
  }

  @Test
  void aLongRunOfNodesIsWrittenAsARange() {
    assertThat(pause("n2 c7 c8 c9 c10 c11 c12 n4 n5")).isEqualTo("pause n2 c7..c12 n4 n5");
  }

  @Test
  void nodesThatDoNotFollowEachOtherAreNoRange() {
    assertThat(pause("n1 n3 n5 n7 n9 n11 admin")).isEqualTo("pause n1 n3 n5 n7 n9 n11 admin");
  }

  private static String pause(String names) {
    List<NodeId> nodes = Arrays.stream(names.split(" ")).map(NodeId::of).toList();
    return FaultLabels.label(new Effect.Pause(new Target.Named(nodes)), nodes, List.of());
  }
}
