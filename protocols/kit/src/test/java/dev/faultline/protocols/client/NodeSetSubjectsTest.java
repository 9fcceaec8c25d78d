package dev.faultline.protocols.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.figures.MetricSubject;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeSetSubjectsTest {
  private final NodeSetSubjects sets = new NodeSetSubjects("replica set");

  private MetricSubject pair(int first, int second) {
    return sets.of(List.of(NodeId.of("n" + first), NodeId.of("n" + second)));
  }

  @Test
  void theOrderOfTheServersDoesNotMatter() {
    assertThat(pair(3, 1)).isEqualTo(MetricSubject.of("replica set", "n1+n3"));
  }

  @Test
  void onlyTheFirstSetsAreKept() {
    for (int server = 2; server <= 1000; server++) {
      pair(1, server);
    }

    assertThat(pair(1, 2)).isSameAs(pair(1, 2));
    assertThat(pair(1, 1000)).isEqualTo(pair(1, 1000)).isNotSameAs(pair(1, 1000));
  }
}
