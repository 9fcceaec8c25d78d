package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.LinkEnd;
import dev.faultline.protocols.raft.RaftFact.BecameCandidate;
import dev.faultline.protocols.raft.RaftFact.BecameFollower;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.BecamePreCandidate;
import dev.faultline.protocols.raft.RaftFact.LostQuorum;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Pre-vote (dissertation, section 9.6), check-quorum (6.2) and servers that heed a leader (4.2.3).
 */
class PreVoteTest {
  private static RaftStory preVoting(int servers) {
    return RaftStory.of(servers).config(config -> config.withPreVote(true));
  }

  private static RaftStory checking(int servers) {
    return RaftStory.of(servers).config(config -> config.withCheckQuorum(true));
  }

  @Test
  @DisplayName("a first leader asks before it stands, and term 1 elects it")
  void firstLeader() {
    RaftStory story = preVoting(3).electionOrder("n1").begin();

    story.await("n1", BecameLeader.class);

    assertThat(story.facts("n1", BecamePreCandidate.class))
        .containsExactly(new BecamePreCandidate(0));
    assertThat(story.facts("n1", BecameCandidate.class)).containsExactly(new BecameCandidate(1));
    assertThat(story.violated()).isEmpty();
  }

  @Test
  @DisplayName("a server alone needs nobody's pre-vote")
  void oneServer() {
    RaftStory story = preVoting(1).electionOrder("n1").begin();

    story.await("n1", BecameLeader.class);
  }

  @Test
  @DisplayName("a server that was cut off raises no term and disturbs nobody when it is back")
  void doesNotDisturb() {
    RaftStory story = preVoting(3).electionOrder("n1", "n2").begin();
    story.await("n1", BecameLeader.class);
    story.runFor(20).cut(2_000, "n1 n3", "n2").runFor(4_000);

    assertThat(story.facts("n2", BecamePreCandidate.class)).hasSizeGreaterThan(5);
    assertThat(story.facts("n2", BecameCandidate.class)).isEmpty();
    assertThat(story.view("n1").role()).isEqualTo(Role.LEADER);
    assertThat(story.view("n1").term()).isEqualTo(1);
    assertThat(story.view("n2").leader()).contains(NodeId.of("n1"));
  }

  @Test
  @DisplayName("one server that still hears the leader refuses, and two of three need it")
  void heedsLeader() {
    RaftStory story = preVoting(3).electionOrder("n1", "n2").begin();
    story.await("n1", BecameLeader.class);
    Cut deaf =
        new Cut.Links(
            List.of(new Cut.Link(LinkEnd.of(NodeId.of("n1")), LinkEnd.of(NodeId.of("n2")))));
    story.runFor(20).apply(3_000, new Effect.Partition(deaf)).runFor(2_500);

    assertThat(story.facts("n2", BecamePreCandidate.class)).isNotEmpty();
    assertThat(story.facts("n2", BecameCandidate.class)).isEmpty();
    assertThat(story.view("n1").role()).isEqualTo(Role.LEADER);
  }

  @Test
  @DisplayName("once nobody hears the old leader, pre-votes are given")
  void replacesDeadLeader() {
    RaftStory story = preVoting(3).electionOrder("n1", "n2", "n3").begin();
    story.await("n1", BecameLeader.class);
    story.runFor(20).crash("n1").await("n3", BecameLeader.class);

    assertThat(story.facts("n2", BecamePreCandidate.class)).as("n3 still waited").hasSize(1);
    assertThat(story.view("n3").term()).isEqualTo(2);
    assertThat(story.violated()).isEmpty();
  }

  @Test
  @DisplayName("a candidate whose log is older gets no pre-vote")
  void olderLog() {
    RaftStory story =
        preVoting(3)
            .electionOrder("n1", "n2", "n3")
            .term(2)
            .log("n1", 1)
            .log("n2", 1, 2)
            .log("n3", 1, 2)
            .begin();

    story.await("n2", BecameLeader.class);

    assertThat(story.facts("n1", BecamePreCandidate.class)).isNotEmpty();
    assertThat(story.facts("n1", BecameCandidate.class)).isEmpty();
  }

  @Test
  @DisplayName("a pre-candidate that is behind learns the term from a refusal")
  void learnsTerm() {
    RaftStory story = preVoting(3).electionOrder("n1", "n2", "n3").begin();
    story.await("n1", BecameLeader.class);
    story.runFor(20).cut(1_000, "n1", "n2 n3").await("n3", BecameLeader.class);
    story.runFor(2_000);

    assertThat(story.view("n1").term()).isEqualTo(2);
    assertThat(story.view("n1").leader()).contains(NodeId.of("n3"));
  }

  @Test
  @DisplayName("a leader that reaches no majority steps down within two election timeouts")
  void stepsDown() {
    RaftStory story = checking(3).electionOrder("n1").begin();
    story.await("n1", BecameLeader.class);
    long electedAt = story.millis();
    story.runFor(20).cut(5_000, "n1", "n2 n3").await("n1", LostQuorum.class);

    assertThat(story.millis() - electedAt).isBetween(100L, 201L);
    assertThat(story.view("n1").role()).isEqualTo(Role.FOLLOWER);
    assertThat(story.view("n1").leader()).isEmpty();
    assertThat(story.facts("n1", BecameFollower.class)).contains(new BecameFollower(1));
  }

  @Test
  @DisplayName("a leader with a majority stays, however long nobody has anything to say")
  void staysLeader() {
    RaftStory story = checking(5).electionOrder("n1").begin();
    story.await("n1", BecameLeader.class);
    story.runFor(20).cut(60_000, "n1 n2 n3", "n4 n5").runFor(10_000);

    assertThat(story.facts("n1", LostQuorum.class)).isEmpty();
    assertThat(story.view("n1").role()).isEqualTo(Role.LEADER);
  }

  @Test
  @DisplayName("who hears a leader ignores candidates of newer terms, and their terms")
  void ignoresCandidates() {
    RaftStory story = checking(3).electionOrder("n1", "n2", "n3").begin();
    story.await("n1", BecameLeader.class);
    Cut deaf =
        new Cut.OneWay(LinkEnd.of(List.of(NodeId.of("n1"))), LinkEnd.of(List.of(NodeId.of("n2"))));
    story.runFor(20).apply(60_000, new Effect.Partition(deaf)).runFor(1_000);

    assertThat(story.facts("n2", BecameCandidate.class)).hasSizeGreaterThan(2);
    assertThat(story.view("n3").term()).isEqualTo(1);
  }

  @Test
  @DisplayName("without the rule, the same candidate deposes the leader")
  void wouldDepose() {
    RaftStory story = RaftStory.of(3).electionOrder("n1", "n2", "n3").begin();
    story.await("n1", BecameLeader.class);
    Cut deaf =
        new Cut.OneWay(LinkEnd.of(List.of(NodeId.of("n1"))), LinkEnd.of(List.of(NodeId.of("n2"))));
    story.runFor(20).apply(60_000, new Effect.Partition(deaf)).runFor(1_000);

    assertThat(story.view("n3").term()).isGreaterThan(1);
  }

  @Test
  @DisplayName("timeout is over after the shortest election timeout, not before")
  void timeout() {
    FakeContext<RaftMessage> context = new FakeContext<>("n2");
    RaftConfig config = RaftConfig.DEFAULT.withPreVote(true);
    List<NodeId> servers = List.of(NodeId.of("n1"), NodeId.of("n2"), NodeId.of("n3"));
    Identity.format(context.disk(), Configuration.initial(servers));
    RaftNode server = new RaftNode(context, config, new RaftRules());
    server.start();
    server.receive(NodeId.of("n1"), new RaftMessage.AppendEntries(1, 0, 0, 0, List.of(), 0, 0));
    context.fakeDisk().completeSyncs();
    context.takeSent();

    context.pass(Duration.ofMillis(150).minusNanos(1));
    server.receive(NodeId.of("n3"), new RaftMessage.RequestPreVote(1, 0, 0, 0));
    context.pass(Duration.ofNanos(1));
    server.receive(NodeId.of("n3"), new RaftMessage.RequestPreVote(1, 0, 0, 0));

    assertThat(context.takeSent())
        .extracting(FakeContext.Sent::message)
        .containsExactly(new RaftMessage.PreVote(1, false), new RaftMessage.PreVote(1, true));
  }
}
