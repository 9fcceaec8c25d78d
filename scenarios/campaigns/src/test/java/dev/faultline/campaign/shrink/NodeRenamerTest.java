package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Effect.Fate;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fault.Target;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeRenamerTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final NodeId N3 = NodeId.of("n3");

  @Test
  void nodesAreFoundHoweverDeep() {
    Effect groups = new Effect.Partition(new Cut.Groups(List.of(List.of(N3), List.of(N1, N2))));
    Effect links =
        new Effect.Partition(new Cut.Links(List.of(new Cut.Link(LinkEnd.of(N2), LinkEnd.of(N3)))));

    assertThat(NodeRenamer.nodes(groups)).containsExactly(N1, N2, N3);
    assertThat(NodeRenamer.nodes(links)).containsExactly(N2, N3);
    assertThat(NodeRenamer.nodes(new Effect.Crash(new Target.Leader(), false))).isEmpty();
  }

  @Test
  void aNodeCanBeLeftOutAsLongAsAnotherStays() {
    Effect both = new Effect.Crash(new Target.Named(List.of(N1, N2)), true);
    Effect one = new Effect.Crash(new Target.Named(List.of(N2)), true);

    assertThat(NodeRenamer.without(both, N1)).contains(one);
    assertThat(NodeRenamer.without(one, N2)).isEmpty();
  }

  @Test
  void allMessagesOfANodeDoNotBecomeAllMessages() {
    Effect drop =
        new Effect.MessageFault(
            new Fate.Drop(), LinkEnd.of(N1), LinkEnd.any(), Optional.empty(), 1);

    assertThat(NodeRenamer.without(drop, N1)).isEmpty();
  }

  @Test
  void nodesGetOtherNames() {
    Effect link =
        new Effect.Partition(new Cut.Links(List.of(new Cut.Link(LinkEnd.of(N2), LinkEnd.of(N3)))));

    assertThat(NodeRenamer.renamed(link, Map.of(N2, N1, N3, N2)))
        .contains(
            new Effect.Partition(
                new Cut.Links(List.of(new Cut.Link(LinkEnd.of(N1), LinkEnd.of(N2))))));
    assertThat(NodeRenamer.renamed(link, Map.of(N2, N1))).isEmpty();
  }
}
