package dev.faultline.graph;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class FirstCycleTest {
  @Test
  void findsTheEdgeAfterWhichTheGraphFirstHadACycle() {
    Random random = new Random(1);
    IntPredicate usable = edge -> edge % 5 != 0;
    for (int round = 0; round < 300; round++) {
      int vertices = 2 + random.nextInt(40);
      Digraph graph = new Digraph(vertices);
      int last = Digraph.NONE;
      while (!new StronglyConnectedComponents(graph, usable).hasCycle()) {
        last = graph.addEdge(random.nextInt(vertices), random.nextInt(vertices), 0);
      }
      for (int more = random.nextInt(100); more > 0; more--) {
        graph.addEdge(random.nextInt(vertices), random.nextInt(vertices), 0);
      }

      assertThat(FirstCycle.closingEdge(graph, usable)).isEqualTo(last);
    }
  }
}
