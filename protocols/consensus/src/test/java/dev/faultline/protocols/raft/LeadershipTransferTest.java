package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.raft.RaftFact.BecameCandidate;
import dev.faultline.protocols.raft.RaftFact.TransferGivenUp;
import dev.faultline.protocols.raft.RaftFact.TransferStarted;
import dev.faultline.protocols.raft.RaftMessage.AppendAccepted;
import dev.faultline.protocols.raft.RaftMessage.AppendEntries;
import dev.faultline.protocols.raft.RaftMessage.AskElsewhere;
import dev.faultline.protocols.raft.RaftMessage.ChangeMembers;
import dev.faultline.protocols.raft.RaftMessage.ClientRequest;
import dev.faultline.protocols.raft.RaftMessage.MembersChanged;
import dev.faultline.protocols.raft.RaftMessage.NotLeader;
import dev.faultline.protocols.raft.RaftMessage.OrderDone;
import dev.faultline.protocols.raft.RaftMessage.OrderRefused;
import dev.faultline.protocols.raft.RaftMessage.RequestVote;
import dev.faultline.protocols.raft.RaftMessage.TimeoutNow;
import dev.faultline.protocols.raft.RaftMessage.TransferLead;
import dev.faultline.protocols.raft.RaftMessage.Vote;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.service.KvOperation.Put;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Leadership transfer, message by message: dissertation, section 3.10. */
class LeadershipTransferTest {
  private static final Session SESSION = new Session(NodeId.of("c1"), 1);

  private final FakeContext<RaftMessage> context = new FakeContext<>("n1");
  private RaftNode server;

  @BeforeEach
  void start() {
    List<NodeId> servers = List.of(NodeId.of("n1"), NodeId.of("n2"), NodeId.of("n3"));
    Identity.format(context.disk(), Configuration.initial(servers));
    RaftConfig config = RaftConfig.DEFAULT.withPreVote(true);
    server = new RaftNode(context, config, new RaftRules());
    server.start();
  }

  /** Leads term 1 with one entry, which nobody else has yet. */
  private void lead() {
    context.timer("election timeout").fire();
    receive("n2", new RaftMessage.PreVote(0, true));
    context.fakeDisk().completeSyncs();
    receive("n2", new Vote(1, true));
    context.fakeDisk().completeSyncs();
    assertThat(server.view().role()).isEqualTo(Role.LEADER);
    context.takeSent();
  }

  private void receive(String from, RaftMessage message) {
    server.receive(NodeId.of(from), message);
  }

  @Test
  @DisplayName("the successor is told once it has every entry, and once only")
  void bringsUpToDate() {
    lead();
    receive("admin", new TransferLead(1, NodeId.of("n2")));
    assertThat(context.takeSent()).isEmpty();

    receive("n2", new AppendAccepted(1, 1, 0));
    receive("n2", new AppendAccepted(1, 1, 0));

    assertThat(context.takeSent()).containsOnlyOnce(new Sent<>("n2", new TimeoutNow(1, 0)));
  }

  @Test
  @DisplayName("a leader that hands over takes no writes, and takes them again when it gave up")
  void refusesWrites() {
    lead();
    receive("admin", new TransferLead(1, NodeId.of("n2")));

    receive("c1", new ClientRequest(SESSION, 1, new Put("k", "v")));
    assertThat(context.takeSent())
        .containsExactly(new Sent<>("c1", new NotLeader(SESSION, 1, Optional.empty())));

    context.timer("leadership transfer").fire();
    receive("c1", new ClientRequest(SESSION, 1, new Put("k", "v")));
    assertThat(context.facts()).contains(new TransferGivenUp(1, NodeId.of("n2")));
    assertThat(server.view().lastIndex()).isEqualTo(2);
  }

  @Test
  @DisplayName("a transfer that comes to nothing is tried once, however often the operator asks")
  void triedOnce() {
    lead();
    TransferLead order = new TransferLead(1, NodeId.of("n2"));
    receive("admin", order);
    receive("admin", order);
    context.timer("leadership transfer").fire();
    receive("n3", new AppendAccepted(1, 1, 1));
    Sent<RaftMessage> refusal =
        new Sent<>("admin", new OrderRefused(1, "n2 did not take over in time"));
    assertThat(context.takeSent()).contains(refusal);

    receive("admin", order);
    receive("n3", new AppendAccepted(1, 1, 2));
    assertThat(context.takeSent()).contains(refusal);
    assertThat(context.facts()).containsOnlyOnce(new TransferStarted(1, NodeId.of("n2")));
  }

  @Test
  @DisplayName("the operator hears of the new leader from the old one")
  void tellsOfSuccess() {
    lead();
    receive("admin", new TransferLead(1, NodeId.of("n2")));
    receive("n2", new AppendEntries(2, 0, 0, 0, List.of(), 0, 0));
    assertThat(context.takeSent()).contains(new Sent<>("admin", new OrderDone(1)));
  }

  @Test
  @DisplayName("where somebody else takes the lead, the operator is sent there")
  void tellsOfAnother() {
    lead();
    receive("admin", new TransferLead(1, NodeId.of("n2")));
    receive("n3", new AppendEntries(2, 0, 0, 0, List.of(), 0, 0));
    assertThat(context.takeSent())
        .contains(new Sent<>("admin", new AskElsewhere(1, Optional.of(NodeId.of("n3")))));
  }

  @Test
  @DisplayName("a leader answers for good once a majority has confirmed that it leads")
  void answersWhenSure() {
    lead();
    receive("n2", new AppendAccepted(1, 1, 0));
    context.takeSent();
    receive("admin", new TransferLead(1, NodeId.of("n9")));
    assertThat(context.takeSent()).noneMatch(sent -> sent.to().equals("admin"));
    receive("n2", new AppendAccepted(1, 1, 1));
    assertThat(context.takeSent())
        .contains(new Sent<>("admin", new OrderRefused(1, "n9 has no vote")));

    receive("admin", new TransferLead(2, NodeId.of("n1")));
    receive("n2", new AppendAccepted(1, 1, 2));
    assertThat(context.takeSent()).contains(new Sent<>("admin", new OrderDone(2)));
  }

  @Test
  @DisplayName("a leader that hands over changes no members: the successor would lack the entry")
  void changesNoMembers() {
    lead();
    receive("n2", new AppendAccepted(1, 1, 0));
    receive("admin", new TransferLead(1, NodeId.of("n2")));
    TargetMembership learning = new TargetMembership.Learning(new Member(NodeId.of("n4"), 7));
    receive("admin", new ChangeMembers(2, learning, 0));
    assertThat(server.view().lastIndex()).isEqualTo(1);

    context.timer("leadership transfer").fire();
    receive("n2", new AppendAccepted(1, 1, 0));
    assertThat(server.view().lastIndex()).isEqualTo(2);
  }

  @Test
  @DisplayName("late copies of an operator's requests change nothing")
  void lateCopies() {
    lead();
    receive("n2", new AppendAccepted(1, 1, 0));
    TargetMembership learning = new TargetMembership.Learning(new Member(NodeId.of("n4"), 7));
    receive("admin", new ChangeMembers(2, learning, 0));
    receive("n2", new AppendAccepted(1, 2, 1));
    context.fakeDisk().completeSyncs();
    receive("n2", new AppendAccepted(1, 2, 2));
    assertThat(context.takeSent()).contains(new Sent<>("admin", new OrderDone(2)));

    receive("admin", new TransferLead(1, NodeId.of("n3")));
    assertThat(context.facts()).noneMatch(TransferStarted.class::isInstance);
    receive(
        "admin",
        new ChangeMembers(3, new TargetMembership.Learning(new Member(NodeId.of("n5"), 8)), 0));
    receive("n2", new AppendAccepted(1, 2, 3));
    assertThat(context.takeSent()).contains(new Sent<>("admin", new MembersChanged(3)));
    assertThat(server.view().lastIndex()).isEqualTo(2);
  }

  @Test
  @DisplayName("the successor stands at once, without asking first, and says why")
  void standsAtOnce() {
    receive("n3", new AppendEntries(1, 0, 0, 0, List.of(), 0, 0));
    receive("n3", new TimeoutNow(1, 0));
    context.fakeDisk().completeSyncs();

    assertThat(context.takeSent()).contains(new Sent<>("n2", new RequestVote(2, 0, 0, 0, true)));
  }

  @Test
  @DisplayName("an order of an earlier term comes too late")
  void lateOrder() {
    receive("n2", new AppendEntries(2, 0, 0, 0, List.of(), 0, 0));
    receive("n3", new TimeoutNow(1, 0));

    assertThat(context.facts()).doesNotHaveAnyElementsOfTypes(BecameCandidate.class);
  }

  @Test
  @DisplayName("who hears the leader votes for its successor, and for nobody else")
  void votesForSuccessor() {
    receive("n3", new AppendEntries(1, 0, 0, 0, List.of(), 0, 0));
    receive("n2", new RequestVote(2, 0, 0, 0, false));
    assertThat(server.view().term()).isEqualTo(1);

    receive("n2", new RequestVote(2, 0, 0, 0, true));
    assertThat(server.view().votedFor()).contains(NodeId.of("n2"));
  }
}
