package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.LinkEnd;
import dev.faultline.protocols.raft.RaftFact.BecameCandidate;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.BecamePreCandidate;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** The shortest stories in which flawed elections do harm, each told with the rule and without. */
class ElectionFlawStoriesTest {
  private static RaftStory careful(int servers) {
    return RaftStory.of(servers).config(config -> config.withPreVote(true).withCheckQuorum(true));
  }

  /** Cuts single links: {@code "n1-n2"}. */
  private static Effect cut(String... links) {
    List<Cut.Link> cut = new ArrayList<>();
    for (String link : links) {
      String[] ends = link.split("-");
      cut.add(new Cut.Link(LinkEnd.of(NodeId.of(ends[0])), LinkEnd.of(NodeId.of(ends[1]))));
    }
    return new Effect.Partition(new Cut.Links(cut));
  }

  @Nested
  @DisplayName("R32: n4 hears n2 only, n5 hears n3 only, and n3 leads")
  class PartialConnection {
    private RaftStory play(RaftStory story) {
      story.electionOrder("n3", "n4", "n5").begin();
      story.await("n3", BecameLeader.class);
      Effect partial = cut("n4-n1", "n4-n3", "n4-n5", "n5-n1", "n5-n2");
      return story.runFor(20).apply(60_000, partial).runFor(3_000);
    }

    @Test
    void aPartialConnectionDoesNotDeposeTheLeader() {
      RaftStory story = play(careful(5));
      assertThat(story.view("n3").role()).isEqualTo(Role.LEADER);
      assertThat(story.view("n3").term()).isEqualTo(1);
    }

    @Test
    void leaderIsDeposedForEver() {
      RaftStory story = play(careful(5).flaw("R32"));
      assertThat(story.facts("n4", BecameCandidate.class)).hasSizeGreaterThan(5);
      assertThat(story.facts("n3", BecameLeader.class)).hasSizeGreaterThan(5);
    }
  }

  @Nested
  @DisplayName("R33: the leader n4 hears n2 only, and n5 is down")
  class StaleLeader {
    private RaftStory play(RaftStory story) {
      story.electionOrder("n4", "n1", "n2", "n3").begin();
      story.await("n4", BecameLeader.class);
      story.runFor(20).crash("n5");
      return story.apply(60_000, cut("n4-n1", "n4-n3")).runFor(5_000);
    }

    @Test
    void aLeaderWithoutAQuorumStepsDown() {
      RaftStory story = play(careful(5));
      assertThat(story.view("n4").role()).isEqualTo(Role.FOLLOWER);
      assertThat(story.view("n2").term()).isGreaterThan(1);
      assertThat(story.view("n2").leader()).isPresent();
    }

    @Test
    void keepsOthersFromElecting() {
      RaftStory story = play(careful(5).flaw("R33"));
      assertThat(story.view("n4").role()).isEqualTo(Role.LEADER);
      assertThat(story.view("n2").leader()).contains(NodeId.of("n4"));
      assertThat(story.facts("n1", BecameLeader.class)).isEmpty();
    }
  }

  @Nested
  @DisplayName("R34: n1 has the newer term, n2 the newer log, and n3 is down for its upgrade")
  class OldTerm {
    /**
     * Both had {@code checkQuorum} until they were upgraded, and n1 stood in vain again and again.
     */
    private static RaftStory upgraded() {
      return RaftStory.of(3).config(config -> config.withPreVote(true));
    }

    private RaftStory play(RaftStory story) {
      story
          .electionOrder("n1", "n2")
          .term("n1", 9)
          .log("n1", 1)
          .term("n2", 2)
          .log("n2", 1, 2)
          .begin()
          .crash("n3");
      return story.runFor(5_000);
    }

    @Test
    void theServerWithTheNewerLogLearnsTheTermAndLeads() {
      RaftStory story = play(upgraded());
      assertThat(story.view("n2").role()).isEqualTo(Role.LEADER);
      assertThat(story.view("n2").term()).isEqualTo(10);
    }

    @Test
    void withTheFlawBothServersStayPreCandidates() {
      RaftStory story = play(upgraded().flaw("R34"));
      assertThat(story.view("n1").role()).isEqualTo(Role.PRE_CANDIDATE);
      assertThat(story.view("n2").role()).isEqualTo(Role.PRE_CANDIDATE);
    }
  }

  @Nested
  @DisplayName("R42: n1 leads with a heartbeat of 200 ms, and n2 waits for 100 ms only")
  class SlowHeartbeat {
    /** Settings that scenarios are refused for: {@link RaftConfig#check}. */
    private static RaftStory slow() {
      return RaftStory.of(3)
          .config(config ->
              new RaftConfig(
                      config.electionTimeout(),
                      Duration.ofMillis(200),
                      config.entriesPerAppend(),
                      config.clientRetry())
                  .withPreVote(true));
    }

    private RaftStory play(RaftStory story) {
      story.electionOrder("n2", "n1").begin().crash("n2");
      story.await("n1", BecameLeader.class);
      return story.restart("n2").runFor(300);
    }

    @Test
    void leaderGrantsNoPreVote() {
      RaftStory story = play(slow()).crash("n3").runFor(5_000);
      assertThat(story.facts("n2", BecamePreCandidate.class)).hasSizeGreaterThan(5);
      assertThat(story.view("n1").role()).isEqualTo(Role.LEADER);
      assertThat(story.view("n1").term()).isEqualTo(1);
    }

    @Test
    void leaderGrantsPreVotesAgainstItself() {
      RaftStory story = play(slow().flaw("R42")).crash("n3").runFor(5_000);
      assertThat(story.view("n1").leader()).contains(NodeId.of("n2"));
    }
  }
}
