package dev.faultline.maelstrom.workload.set;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.workload.TopologyKind;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopologiesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GRID  | 1 | {0:[]}
          GRID  | 5 | {0:[3,1],1:[4,2,0],2:[1],3:[0,4],4:[1,3]}
          LINE  | 1 | {}
          LINE  | 3 | {0:[1],1:[0,2],2:[1]}
          TOTAL | 3 | {0:[1,2],1:[0,2],2:[0,1]}
          TREE  | 1 | {0:[]}
          TREE  | 6 | {0:[1,2],1:[0,3,4],2:[0,5],3:[1],4:[1],5:[2]}
          TREE2 | 4 | {0:[1,2],1:[0,3],2:[0],3:[1]}
          TREE3 | 5 | {0:[1,2,3],1:[0,4],2:[0],3:[0],4:[1]}
          TREE4 | 6 | {0:[1,2,3,4],1:[0,5],2:[0],3:[0],4:[0],5:[1]}
          """)
  void listsTheNeighboursInMaelstromsOrder(TopologyKind kind, int count, String expected) {
    List<NodeId> nodes = IntStream.range(0, count).mapToObj(i -> NodeId.of("n" + i)).toList();

    assertThat(Json.write(Topologies.of(kind, nodes)).replaceAll("[\"n]", "")).isEqualTo(expected);
  }
}
