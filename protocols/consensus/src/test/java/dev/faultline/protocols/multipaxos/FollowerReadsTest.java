package dev.faultline.protocols.multipaxos;

import static dev.faultline.protocols.multipaxos.OneServer.A;
import static dev.faultline.protocols.multipaxos.OneServer.FIRST;
import static dev.faultline.protocols.multipaxos.OneServer.OWN;
import static dev.faultline.protocols.multipaxos.OneServer.SESSION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Accept;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.AskReadSlot;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.InSlot;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Learned;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.NotLeader;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.ReadSlot;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Result;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.service.KvResult.Found;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Reads at servers that do not lead, message by message; Raft's test has what both share. */
class FollowerReadsTest {
  private final OneServer server =
      new OneServer(ConfigOverrides.with(MultiPaxosConfig.DEFAULT, "followerReads", true), 3);

  /** n1 leads, and the server has accepted what it proposed in slot 1. */
  private void follow() {
    server.receive("n1", new Accept(0, FIRST, 1, List.of(A), 0, 0));
    server.takeSent();
  }

  private AskReadSlot question() {
    List<Sent<MultiPaxosMessage>> sent = server.takeSent();
    assertThat(sent).singleElement().extracting(Sent::to).isEqualTo("n1");
    return (AskReadSlot) sent.get(0).message();
  }

  @Test
  @DisplayName("a server asks its leader, waits until it has executed the slot, and answers")
  void waits() {
    follow();
    server.read(2);
    server.receive("n1", new ReadSlot(FIRST, question().number(), 1));
    assertThat(server.takeSent()).isEmpty();

    server.receive("n1", new Accept(0, FIRST, 2, List.of(), 1, 0));
    assertThat(server.takeSent())
        .contains(new Sent<>("c1", new Result(SESSION, 2, new Found(Optional.of("a")))));
  }

  @Test
  @DisplayName("who knows no leader refuses, and so does who is no member any more")
  void refuses() {
    server.read(1);
    assertThat(server.takeSent())
        .containsExactly(new Sent<>("c1", new NotLeader(SESSION, 1, Optional.empty())));

    Configuration others = Configuration.initial(List.of(NodeId.of("n1")));
    server.receive("n1", new Learned(Learned.UNASKED, 1, List.of(others), 1));
    server.receive("n1", new Learned(Learned.UNASKED, 2, Collections.nCopies(63, A), 64));
    follow();
    server.read(2);
    assertThat(server.takeSent())
        .containsExactly(new Sent<>("c1", new NotLeader(SESSION, 2, Optional.of(NodeId.of("n1")))));
  }

  @Test
  @DisplayName("a new leader tells no slot before it has executed what others had accepted")
  void newLeader() {
    server.onElectionTimeout();
    server.promise("n2", 0, 0, new InSlot(1, new Acceptance(FIRST, A)));
    server.receive("n2", new AskReadSlot(OWN, 7));
    server.confirm("n2", 1);
    assertThat(onLeaderCommit()).isEmpty();

    server.accept("n2", 1, 1);
    assertThat(onLeaderCommit()).containsExactly(new ReadSlot(OWN, 7, 1));
  }

  @Test
  @DisplayName("who asks an earlier leader gets no answer")
  void earlierBallot() {
    server.lead();
    server.receive("n2", new AskReadSlot(FIRST, 7));
    server.confirm("n2", 1);
    assertThat(onLeaderCommit()).isEmpty();
  }

  private List<MultiPaxosMessage> onLeaderCommit() {
    return server.takeSent().stream()
        .map(Sent::message)
        .filter(ReadSlot.class::isInstance)
        .toList();
  }
}
