package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.raft.RaftMessage.Answer;
import dev.faultline.protocols.raft.RaftMessage.AppendAccepted;
import dev.faultline.protocols.raft.RaftMessage.AppendEntries;
import dev.faultline.protocols.raft.RaftMessage.AskReadIndex;
import dev.faultline.protocols.raft.RaftMessage.ClientRequest;
import dev.faultline.protocols.raft.RaftMessage.NotLeader;
import dev.faultline.protocols.raft.RaftMessage.ReadIndex;
import dev.faultline.protocols.raft.RaftMessage.Vote;
import dev.faultline.protocols.raft.flawed.RaftFlaw;
import dev.faultline.protocols.replicated.Command.NoOp;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.service.KvOperation.Get;
import dev.faultline.service.KvResult.Found;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Reads at followers, message by message, and what R25 makes of them: dissertation, 6.4. */
class FollowerReadsTest {
  private static final Session SESSION = new Session(NodeId.of("c1"), 1);
  private static final Entry ENTRY = new Entry(1, new NoOp());

  private final FakeContext<RaftMessage> context = new FakeContext<>("n1");
  private RaftNode server;

  private void start(RaftRules rules) {
    List<NodeId> servers = List.of(NodeId.of("n1"), NodeId.of("n2"), NodeId.of("n3"));
    Identity.format(context.disk(), Configuration.initial(servers));
    server = new RaftNode(context, RaftConfig.DEFAULT.withFollowerReads(true), rules);
    server.start();
  }

  private void receive(String from, RaftMessage message) {
    server.receive(NodeId.of(from), message);
    context.fakeDisk().completeSyncs();
  }

  private void read(long sequence) {
    receive("c1", new ClientRequest(SESSION, sequence, new Get("k")));
  }

  /** n1 has the entry of its leader n3, and knows nothing to be committed. */
  private void follow() {
    start(new RaftRules());
    receive("n3", new AppendEntries(1, 0, 0, 0, List.of(ENTRY), 0, 0));
    context.takeSent();
  }

  private AskReadIndex question() {
    List<Sent<RaftMessage>> sent = context.takeSent();
    assertThat(sent).singleElement().extracting(Sent::to).isEqualTo("n3");
    return (AskReadIndex) sent.get(0).message();
  }

  @Test
  @DisplayName(
      "a follower asks its leader, waits until it has applied what it is told, and answers")
  void waits() {
    follow();
    read(1);
    receive("n3", new ReadIndex(1, question().number(), 1));
    assertThat(context.takeSent()).isEmpty();

    receive("n3", new AppendEntries(1, 0, 1, 1, List.of(), 1, 0));
    assertThat(context.takeSent())
        .contains(new Sent<>("c1", new Answer(SESSION, 1, new Found(Optional.empty()))));
  }

  @Test
  @DisplayName("a read that the log does not come far enough for is refused after a while")
  void givesUp() {
    follow();
    read(1);
    receive("n3", new ReadIndex(1, question().number(), 9));
    context.pass(RaftConfig.DEFAULT.electionTimeout().max());
    context.timer("applying").fire();
    assertThat(context.takeSent())
        .containsExactly(new Sent<>("c1", new NotLeader(SESSION, 1, Optional.of(NodeId.of("n3")))));
  }

  @Test
  @DisplayName("a server that was removed takes no reads: nobody tells it anything any more")
  void removed() {
    follow();
    Configuration others = Configuration.initial(List.of(NodeId.of("n2"), NodeId.of("n3")));
    receive("n3", new AppendEntries(1, 0, 1, 1, List.of(new Entry(1, others)), 2, 0));
    context.takeSent();
    read(1);
    assertThat(context.takeSent())
        .containsExactly(new Sent<>("c1", new NotLeader(SESSION, 1, Optional.of(NodeId.of("n3")))));
  }

  @Test
  @DisplayName("an answer to another question says nothing, as one to an earlier life's")
  void otherAnswer() {
    follow();
    read(1);
    receive("n3", new ReadIndex(1, question().number() - 1, 0));
    assertThat(context.takeSent()).isEmpty();
  }

  @Test
  @DisplayName("reads that come while it asks wait for the next question: the answer may be older")
  void nextQuestion() {
    follow();
    read(1);
    AskReadIndex first = question();
    read(2);
    assertThat(context.takeSent()).isEmpty();

    receive("n3", new ReadIndex(1, first.number(), 0));
    assertThat(context.takeSent())
        .containsExactly(
            new Sent<>("c1", new Answer(SESSION, 1, new Found(Optional.empty()))),
            new Sent<>("n3", new AskReadIndex(1, 0, first.number() + 1)));
  }

  @Test
  @DisplayName(
      "a question that is lost is asked again; under another leader, clients ask elsewhere")
  void lostQuestion() {
    follow();
    read(1);
    AskReadIndex first = question();
    context.timer("read index").fire();
    assertThat(question()).isEqualTo(first);

    receive("n2", new AppendEntries(2, 0, 1, 1, List.of(), 0, 0));
    context.takeSent();
    context.timer("read index").fire();
    assertThat(context.takeSent())
        .containsExactly(new Sent<>("c1", new NotLeader(SESSION, 1, Optional.of(NodeId.of("n2")))));
  }

  @Test
  @DisplayName("who knows no leader refuses")
  void noLeader() {
    start(new RaftRules());
    read(1);
    assertThat(context.takeSent())
        .containsExactly(new Sent<>("c1", new NotLeader(SESSION, 1, Optional.empty())));
  }

  /** n1 leads term 1, and n2 asks it before it has committed anything. */
  private List<Sent<RaftMessage>> askNewLeader(RaftRules rules) {
    start(rules);
    context.timer("election timeout").fire();
    context.fakeDisk().completeSyncs();
    server.receive(NodeId.of("n2"), new Vote(1, true));
    server.receive(NodeId.of("n2"), new AskReadIndex(1, 0, 7));
    server.receive(NodeId.of("n2"), new AppendAccepted(1, 1, 1));
    return context.takeSent();
  }

  @Test
  @DisplayName(
      "a new leader tells nothing before it has committed an entry, and a majority confirmed")
  void newLeader() {
    assertThat(askNewLeader(new RaftRules()))
        .noneMatch(sent -> sent.message() instanceof ReadIndex);

    context.fakeDisk().completeSyncs();
    receive("n2", new AppendAccepted(1, 1, 1));
    assertThat(context.takeSent()).contains(new Sent<>("n2", new ReadIndex(1, 7, 1)));
  }

  @Test
  @DisplayName("R25: a new leader tells a commit index that may be behind what was acknowledged")
  void toldTooSoon() {
    assertThat(askNewLeader(RaftFlaw.R25.rules()))
        .contains(new Sent<>("n2", new ReadIndex(1, 7, 0)));
  }
}
