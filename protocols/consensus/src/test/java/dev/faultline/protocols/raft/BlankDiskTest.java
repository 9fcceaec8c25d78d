package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.raft.RaftMessage.AppendEntries;
import dev.faultline.protocols.raft.RaftMessage.AskDisk;
import dev.faultline.protocols.raft.RaftMessage.DiskIs;
import dev.faultline.protocols.raft.RaftMessage.Vote;
import dev.faultline.protocols.replicated.Command.NoOp;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The first life of a server on a disk that nobody has formatted. */
class BlankDiskTest {
  private static final NodeId LEADER = NodeId.of("n2");

  private final FakeContext<RaftMessage> context = new FakeContext<>("n1");
  private final RaftNode server = new RaftNode(context, RaftConfig.DEFAULT, new RaftRules());

  @BeforeEach
  void start() {
    server.start();
  }

  /** Nobody knows it earlier. */
  private long durableNumber() {
    server.receive(NodeId.of("admin"), new AskDisk(1));
    context.fakeDisk().completeSyncs();
    return ((DiskIs) context.takeSent().get(0).message()).disk();
  }

  @Test
  @DisplayName(
      "an answer to an earlier life is not heard: its term could outlive the disk's number")
  void identityFirst() {
    server.receive(LEADER, new Vote(5, false));
    assertThat(context.fakeDisk().wal().size()).isZero();
    assertThat(server.view().term()).isZero();
  }

  @Test
  @DisplayName("a request to this disk is heard, once its number is durable")
  void heard() {
    long disk = durableNumber();
    server.receive(
        LEADER, new AppendEntries(5, disk, 0, 0, List.of(new Entry(5, new NoOp())), 0, 1));
    assertThat(server.view().term()).isEqualTo(5);
    assertThat(server.view().lastIndex()).isEqualTo(1);
  }
}
