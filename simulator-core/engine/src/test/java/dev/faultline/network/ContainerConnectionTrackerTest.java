package dev.faultline.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.engine.Event;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ContainerConnectionTrackerTest {
  private static final int HOSTS = 40;

  private record Node(int index, NodeId group, @Nullable Endpoint host) implements Endpoint {
    @Override
    public NodeId id() {
      return NodeId.of("n" + index);
    }

    @Override
    public long key() {
      return index;
    }

    @Override
    public int life() {
      return 0;
    }

    @Override
    public boolean isUp() {
      return true;
    }

    @Override
    public void arrive(Event event) {}
  }

  @Test
  void itKnowsTheSameSendersAsABitSetForEachContainer() {
    SplittableRandom random = new SplittableRandom(1);
    ContainerConnectionTracker tracker = new ContainerConnectionTracker();
    List<Node> nodes = new ArrayList<>();
    List<BitSet> expected = new ArrayList<>();
    for (int index = 0; index < 400; index++) {
      NodeId group = NodeId.of("g" + random.nextInt(4));
      nodes.add(new Node(index, group, index < HOSTS ? null : nodes.getFirst()));
      expected.add(new BitSet());
      if (index < HOSTS) {
        continue;
      }
      tracker.add(nodes.getLast());
      for (int message = 0; message < 200; message++) {
        int from = random.nextInt(nodes.size());
        int to = random.nextInt(nodes.size());
        tracker.sent(nodes.get(from), nodes.get(to), 0);
        expected.get(to).set(from);
      }
      int ended = random.nextInt(HOSTS, nodes.size());
      assertThat(tracker.takeSenders(nodes.get(ended)))
          .isEqualTo(expected.set(ended, new BitSet()).stream().toArray());
    }
  }
}
