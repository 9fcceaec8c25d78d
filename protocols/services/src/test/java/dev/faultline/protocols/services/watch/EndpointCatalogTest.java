package dev.faultline.protocols.services.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class EndpointCatalogTest {
  @Test
  void hostsThatApplyTheSameChangesShareASortedList() {
    EndpointCatalog catalog = new EndpointCatalog(InitialClusterState.of(List.of(), 0));
    SplittableRandom random = new SplittableRandom(1);
    SortedSet<NodeId> expected = new TreeSet<>();
    List<NodeId> ofOneHost = List.of();
    List<NodeId> ofAnother = ofOneHost;
    for (int change = 0; change < 10_000; change++) {
      NodeId pod = NodeId.of("api-" + random.nextInt(1, 13));
      boolean isMember = random.nextBoolean();
      boolean changes = isMember ? expected.add(pod) : expected.remove(pod);

      ofOneHost = catalog.with(ofOneHost, pod, isMember);
      if (!changes) {
        assertThat(ofOneHost).isSameAs(ofAnother);
      }
      ofAnother = catalog.with(ofAnother, pod, isMember);

      assertThat(ofOneHost).isEqualTo(List.copyOf(expected)).isSameAs(ofAnother);
    }
  }
}
