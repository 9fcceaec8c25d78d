package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.AdminRequest;
import dev.faultline.protocols.raft.RaftFact.BecameFollower;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.CaughtUp;
import dev.faultline.protocols.raft.RaftFact.ConfigurationCommitted;
import dev.faultline.protocols.raft.RaftFact.Configured;
import dev.faultline.protocols.raft.RaftFact.Removed;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.service.KvOperation.Put;
import dev.faultline.trace.TraceEntry;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Changes of the members: dissertation, chapter 4, and section 6 of the paper. */
class MembershipStoryTest {
  private static final AdminRequest ADD = new AdminRequest.Add(false);
  private static final AdminRequest REMOVE = new AdminRequest.Remove();
  private static final AdminRequest MEMBERS = new AdminRequest.Members();

  private static List<String> configurations(RaftStory story, String server) {
    return story.facts(server, Configured.class).stream()
        .map(fact -> fact.configuration().describe())
        .toList();
  }

  private static List<NodeId> members(RaftStory story, String server) {
    List<ConfigurationCommitted> all = story.facts(server, ConfigurationCommitted.class);
    return all.get(all.size() - 1).members();
  }

  private static List<NodeId> named(String... names) {
    return List.of(names).stream().map(NodeId::of).toList();
  }

  @Test
  @DisplayName("a new server learns first and gets its vote when it has caught up (4.2.1)")
  void learnsFirst() {
    RaftStory story = RaftStory.of(3).spares(1).electionOrder("n1").begin().runUntil(300);
    story.order(500, ADD, "n4").runFor(400);
    assertThat(configurations(story, "n1"))
        .containsExactly("members n1 n2 n3, learning n4", "members n1 n2 n3 n4");
    assertThat(story.facts("n1", CaughtUp.class)).hasSize(1);
    assertThat(members(story, "n4")).isEqualTo(named("n1", "n2", "n3", "n4"));
    assertThat(story.violated()).isEmpty();
    assertThat(story.labels()).containsExactly("add n4");
  }

  @Test
  @DisplayName("a leader that removes itself goes when that is committed, without its own vote")
  void removesItself() {
    RaftStory story = RaftStory.of(3).electionOrder("n1", "n2").begin().runUntil(300);
    story.order(500, REMOVE, "n1").await("n1", Removed.class);
    story.runFor(1);
    assertThat(story.facts("n1", BecameFollower.class)).hasSize(1);
    story.await("n2", BecameLeader.class);
    story.runFor(1_000);
    assertThat(story.view("n1").role()).isEqualTo(Role.FOLLOWER);
    assertThat(story.view("n2").role()).isEqualTo(Role.LEADER);
    assertThat(story.view("n2").term()).isEqualTo(2);
    assertThat(story.violated()).isEmpty();
  }

  @Test
  @DisplayName("a server that missed its removal learns whom clients may ask instead")
  void tellsOfSuccessors() {
    RaftStory story = RaftStory.of(1).spares(1).clients(1).electionOrder("n1", "n2");
    story.at(3_000, "c1", new Put("k", "v")).begin().runUntil(300);
    story.order(500, ADD, "n2").runFor(500);
    story.order(500, new AdminRequest.Transfer(), "n2").await("n2", BecameLeader.class);
    story.runFor(100);
    story.cut(900, "n1", "n2").order(500, REMOVE, "n1").runFor(900);
    assertThat(story.facts("n1", Removed.class)).isEmpty();
    story.runUntil(4_000);
    assertThat(story.results()).hasSize(1);
    assertThat(story.violated()).isEmpty();
  }

  @Test
  @DisplayName("a leader that is on its way out needs a majority of the others")
  void doesNotCountItself() {
    RaftStory story = RaftStory.of(3).electionOrder("n1").begin().runUntil(300);
    story.order(500, REMOVE, "n1");
    story.await("n1", Configured.class);
    story.cut(300, "n1 n2", "n3").runFor(250);
    assertThat(story.facts("n1", ConfigurationCommitted.class)).isEmpty();
    story.runFor(300);
    assertThat(story.facts("n1", Removed.class)).hasSize(1);
  }

  @Test
  @DisplayName("other voters take over by joint consensus (paper, section 6)")
  void joint() {
    RaftStory story = RaftStory.of(3).spares(2).electionOrder("n1").begin().runUntil(300);
    story.order(900, MEMBERS, "n1", "n4", "n5").runFor(800);
    assertThat(configurations(story, "n1"))
        .containsExactly(
            "members n1 n2 n3, learning n4 n5",
            "members n1 n2 n3 and n1 n4 n5",
            "members n1 n4 n5");
    assertThat(story.facts("n2", Removed.class)).hasSize(1);
    assertThat(story.violated()).isEmpty();
  }

  @Test
  @DisplayName("while members are joint, both majorities have to agree")
  void jointNeedsBoth() {
    RaftStory story = RaftStory.of(3).spares(2).electionOrder("n1").begin().runUntil(300);
    story.order(900, MEMBERS, "n1", "n4", "n5");
    while (configurations(story, "n1").size() < 2) {
      story.await("n1", Configured.class);
    }
    story.cut(400, "n1 n2 n3", "n4 n5").runFor(350);
    assertThat(configurations(story, "n1")).hasSize(2);
    story.runFor(300);
    assertThat(configurations(story, "n1")).hasSize(3);
  }

  @Test
  @DisplayName("a configuration goes when its entry does (4.1)")
  void rollsBack() {
    RaftStory story = RaftStory.of(3).spares(1).electionOrder("n1", "n2").begin().runUntil(300);
    story.cut(1_000, "n1 n4", "n2 n3").order(100, ADD, "n4");
    story.await("n1", Configured.class);
    story.await("n2", BecameLeader.class);
    story.runFor(1_500);
    assertThat(configurations(story, "n1"))
        .containsExactly("members n1 n2 n3, learning n4", "members n1 n2 n3");
  }

  @Test
  @DisplayName("a server that lost its disk is silent until it replaces itself")
  void lostDisk() {
    RaftStory story = RaftStory.of(3).electionOrder("n1").begin().runUntil(300);
    story.wipe("n3").runFor(300);
    assertThat(story.view("n3").lastIndex()).isZero();
    story.order(900, new AdminRequest.Replace(Optional.of(NodeId.of("n3"))), "n3").runFor(800);
    Configuration last =
        story
            .facts("n3", Configured.class)
            .get(story.facts("n3", Configured.class).size() - 1)
            .configuration();
    assertThat(last.servers()).containsExactlyElementsOf(named("n1", "n2", "n3"));
    assertThat(last.member(NodeId.of("n3"))).map(Member::disk).get().isNotEqualTo(0L);
    assertThat(story.violated()).isEmpty();
  }

  @Test
  @DisplayName("a server with another disk has no vote where the lost disk had one (KIP-853)")
  void isNotItsLostDisk() {
    RaftStory story =
        RaftStory.of(3).spares(2).entriesPerAppend(1).electionOrder("n3", "n2").begin();
    story.runUntil(300).crash("n1");
    story.order(500, ADD, "n4").runFor(300).order(500, ADD, "n5").runFor(300);
    story
        .wipe("n2")
        .runFor(2)
        .order(500, new AdminRequest.Replace(Optional.of(NodeId.of("n2"))), "n2");
    story.await("n2", Configured.class);
    assertThat(story.facts("n2", Configured.class).getLast().configuration().servers())
        .isEqualTo(named("n1", "n2", "n3"));
    story.dropFrom("n3").cut(2_000, "n1 n2", "n3 n4 n5").restart("n1").runFor(1_500);
    assertThat(story.facts("n2", RaftFact.BecameCandidate.class)).isEmpty();
    assertThat(story.violated()).isEmpty();
  }

  @Test
  @DisplayName("a leader that nobody confirms refuses nothing")
  void isNotCertain() {
    RaftStory story = RaftStory.of(3).spares(1).electionOrder("n1").begin().runUntil(300);
    story.cut(1_000, "n1", "n2 n3 n4").order(90, REMOVE, "n4").runFor(95);
    assertThat(story.labels()).contains("remove n4: given up");
  }

  @Test
  @DisplayName("members that stay need not answer")
  void membersStay() {
    RaftStory story = RaftStory.of(3).spares(1).electionOrder("n1").begin().runUntil(300);
    story.crash("n2").order(900, MEMBERS, "n1", "n2", "n4").runFor(800);
    assertThat(members(story, "n1")).isEqualTo(named("n1", "n2", "n4"));
    assertThat(story.violated()).isEmpty();
  }

  @Test
  @DisplayName("who had caught up once has to do so again when it comes back (4.2.1)")
  void catchesUpAgain() {
    RaftStory story = RaftStory.of(3).spares(2).electionOrder("n1").begin().runUntil(300);
    story.cut(3_000, "n5", "n1 n2 n3 n4");
    story.order(200, MEMBERS, "n1", "n4", "n5").runFor(210);
    story.order(200, REMOVE, "n4").runFor(210);
    story.cut(3_000, "n4", "n1 n2 n3").order(500, ADD, "n4").runFor(600);
    assertThat(members(story, "n1")).isEqualTo(named("n1", "n2", "n3"));
  }

  @Test
  @DisplayName("a dead server that was removed is told for an election timeout, and no longer")
  void endsFarewell() {
    RaftStory story = RaftStory.of(3).electionOrder("n1").begin().runUntil(300);
    story.crash("n3").order(500, REMOVE, "n3").await("n1", ConfigurationCommitted.class);
    long over = story.nanos() + 160_000_000;
    story.runFor(500);
    assertThat(story.trace())
        .noneMatch(entry ->
            entry instanceof TraceEntry.Sent sent
                && sent.time() > over
                && sent.to().name().equals("n3"));
  }

  @Test
  @DisplayName("a dead server is not added, and the next command goes on (4.2.1)")
  void givesUpDeadServer() {
    RaftStory story = RaftStory.of(3).spares(2).electionOrder("n1").begin().runUntil(300);
    story.crash("n4").order(9_000, ADD, "n4").order(9_000, ADD, "n5").runFor(4_000);

    assertThat(story.labels()).contains("add n4: refused: n4 did not answer for 3s", "add n5");
    assertThat(configurations(story, "n1")).endsWith("members n1 n2 n3 n5");
  }

  @Test
  @DisplayName("a server that dies while it catches up gets no vote, and the next command goes on")
  void givesUpDeadLearner() {
    RaftStory story = RaftStory.of(1).spares(2).electionOrder("n1").begin().runUntil(300);
    story.order(9_000, ADD, "n2").order(9_000, ADD, "n3").await("n1", Configured.class);
    story.crash("n2").runFor(4_000);

    assertThat(story.labels())
        .contains(
            "add n2: refused: n2 did not answer the leader for 1s and remains a learner", "add n3");
    assertThat(configurations(story, "n1")).endsWith("members n1 n3, learning n2");
    assertThat(story.violated()).isEmpty();
  }

  @Test
  @DisplayName("a new server that is cut off for a few election timeouts is added")
  void waitsForPartition() {
    RaftStory story = RaftStory.of(3).spares(1).electionOrder("n1").begin().runUntil(300);
    story.cut(800, "n4", "n1 n2 n3").order(9_000, ADD, "n4").runFor(2_000);

    assertThat(configurations(story, "n1")).endsWith("members n1 n2 n3 n4");
  }

  @Test
  @DisplayName("orders that make no sense are refused")
  void refuses() {
    RaftStory story = RaftStory.of(1).spares(1).electionOrder("n1").begin().runUntil(300);
    story.order(500, REMOVE, "n1").runFor(100);
    story.order(500, REMOVE, "n2").runFor(100);
    story.order(500, ADD, "n1").runFor(100);
    assertThat(story.labels())
        .containsExactly(
            "remove n1: refused: n1 is the last voter",
            "remove n2: refused: n2 is no member",
            "add n1: refused: n1 is a member already");
  }

  @Test
  @DisplayName("a leader makes nobody a member on whom it could not count")
  void wouldBeStuck() {
    RaftStory story = RaftStory.of(3).electionOrder("n1").begin().runUntil(300);
    story.crash("n3").order(500, REMOVE, "n2").runFor(600);
    assertThat(story.facts("n1", Configured.class)).isEmpty();
    assertThat(story.labels()).containsExactly("remove n2: given up");
  }

  @Nested
  @DisplayName("R02: a change before the new leader has committed anything")
  class EarlyChange {
    /**
     * n1 adds n5 and is cut off with it. n2, which reaches n3 only, is to remove n1; then n1 leads
     * again with n4 and n5.
     */
    private RaftStory play(RaftStory story) {
      story.spares(1).electionOrder("n1", "n2").begin().runUntil(300);
      story.order(100, ADD, "n5");
      story.await("n1", Configured.class);
      story.await("n1", Configured.class);
      story.dropFrom("n1").cut(700, "n1 n5", "n2 n3 n4");
      story.await("n2", BecameLeader.class);
      story.dropFrom("n2").cut(400, "n4", "n2 n3").order(390, REMOVE, "n1").runFor(400);
      return story.cut(2_000, "n1 n4 n5", "n2 n3").runFor(1_500);
    }

    @Test
    void aChangeWaitsForTheLeadersFirstCommit() {
      assertThat(play(RaftStory.of(4)).violated()).isEmpty();
    }

    @Test
    void losesWhatWasCommitted() {
      assertThat(play(RaftStory.of(4).flaw("R02")).violated())
          .contains("raft/one-change-at-a-time", "raft/leader-completeness");
    }
  }

  @Nested
  @DisplayName("R21: a configuration that a snapshot replaced")
  class PhantomMembers {
    /** n1, cut off, appends writes and a configuration; n2 and n3 go on with a snapshot. */
    private RaftStory play(RaftStory story) {
      story
          .spares(1)
          .clients(6)
          .config(config -> config.withSnapshots(2, 64))
          .electionOrder("n1", "n2");
      for (int client = 1; client <= 4; client++) {
        story.at(310, "c" + client, new Put("k" + client, "v"));
      }
      story.at(700, "c5", new Put("k", "v")).at(750, "c5", new Put("k", "w"));
      story.begin().runUntil(300);
      story.cut(900, "n1 c1 c2 c3 c4 n4", "n2 n3 c5 c6").runUntil(330);
      return story.order(100, new AdminRequest.Add(true), "n4").runUntil(1_800);
    }

    @Test
    void goesWithTheLog() {
      RaftStory story = play(RaftStory.of(3));
      assertThat(story.facts("n1", RaftFact.SnapshotInstalled.class)).isNotEmpty();
      assertThat(story.violated()).isEmpty();
    }

    @Test
    void withTheFlawAReplacedConfigurationStaysInForce() {
      assertThat(play(RaftStory.of(3).flaw("R21")).violated())
          .containsExactly("raft/members-from-log");
    }
  }

  @Nested
  @DisplayName("R37: a server that lost its disk")
  class LostDisk {
    /** n2 helps to commit a write, loses its disk, and is asked by n3, which missed the write. */
    private RaftStory play(RaftStory story) {
      story.electionOrder("n1", "n3").at(400, "c1", new Put("k", "v")).begin().runUntil(300);
      story.cut(150, "n1 n2", "n3").runFor(140);
      return story.wipe("n2").runFor(2).cut(2_000, "n1", "n2 n3").runFor(1_500);
    }

    @Test
    void aWipedServerHelpsElectNoLeader() {
      RaftStory story = play(RaftStory.of(3));
      assertThat(story.facts("n3", BecameLeader.class)).isEmpty();
      assertThat(story.violated()).isEmpty();
    }

    @Test
    void withTheFlawAWipedServerBreaksLeaderCompleteness() {
      assertThat(play(RaftStory.of(3).flaw("R37")).violated()).contains("raft/leader-completeness");
    }
  }
}
