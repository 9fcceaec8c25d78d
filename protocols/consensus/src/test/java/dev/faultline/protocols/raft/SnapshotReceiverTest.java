package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.raft.RaftMessage.AppendAccepted;
import dev.faultline.protocols.raft.RaftMessage.InstallSnapshot;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Item;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Pieces of snapshots that arrive out of order. */
class SnapshotReceiverTest {
  private static final NodeId LEADER = NodeId.of("n2");
  private static final Configuration MEMBERS =
      Configuration.initial(List.of(NodeId.of("n1"), LEADER, NodeId.of("n3")));

  private final FakeContext<RaftMessage> context = new FakeContext<>("n1");

  private static InstallSnapshot piece(long lastIndex, long offset) {
    Item item = new Item.Pair("k" + offset, "v" + lastIndex);
    return new InstallSnapshot(
        1, 0, lastIndex, 1, MEMBERS, 0, offset, List.of(item), offset == 1, lastIndex);
  }

  @Test
  @DisplayName("a late piece of an older snapshot takes nothing away of the newer")
  void lateOlderPiece() {
    Identity.format(context.disk(), MEMBERS);
    RaftNode server = new RaftNode(context, RaftConfig.DEFAULT, new RaftRules());
    server.start();
    server.receive(LEADER, piece(8, 0));
    server.receive(LEADER, piece(4, 0));
    server.receive(LEADER, piece(8, 1));
    context.fakeDisk().completeSyncs();
    assertThat(context.takeSent()).contains(new Sent<>("n2", new AppendAccepted(1, 8, 8)));
  }
}
