package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.AdminRequest;
import dev.faultline.fault.Effect;
import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.Committed;
import dev.faultline.protocols.raft.RaftFact.Configured;
import dev.faultline.protocols.raft.RaftMessage.AppendAccepted;
import dev.faultline.service.KvOperation.Put;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** A decision that a bug can get wrong is one method: broken, it is caught in a short story. */
class BrokenRulesTest {
  private static final AdminRequest ADD = new AdminRequest.Add(false);
  private static final AdminRequest REMOVE = new AdminRequest.Remove();
  private static final AdminRequest MEMBERS = new AdminRequest.Members();

  /** Tells a story of three servers and two spares with the rule and without. */
  private static void assertCaught(RaftRules broken, String check, Consumer<RaftStory> plot) {
    assertThat(tell(new RaftRules(), plot).violated()).as("correct Raft").isEmpty();
    assertThat(tell(broken, plot).violated()).contains(check);
  }

  private static RaftStory tell(RaftRules rules, Consumer<RaftStory> plot) {
    return tell(RaftStory.of(3).spares(2), rules, plot);
  }

  private static RaftStory tell(RaftStory story, RaftRules rules, Consumer<RaftStory> plot) {
    plot.accept(story.rules(rules));
    return story;
  }

  private static RaftStory led(RaftStory story) {
    return story.electionOrder("n1", "n2").begin().runUntil(300);
  }

  @Nested
  class Members {
    @Test
    void goesByNewMembersOnlyWhenCommitted() {
      RaftRules broken =
          new RaftRules() {
            @Override
            protected boolean isInForce(boolean committed) {
              return committed;
            }
          };
      assertCaught(
          broken,
          "raft/one-change-at-a-time",
          story -> led(story).order(500, ADD, "n4").runFor(400));
    }

    @Test
    void oneMajorityDecidesForBoth() {
      RaftRules broken =
          new RaftRules() {
            @Override
            protected int electorates(boolean joint) {
              return 1;
            }
          };
      assertCaught(
          broken,
          "raft/stored-by-majority",
          story -> {
            led(story).order(900, MEMBERS, "n1", "n4", "n5").await("n1", Configured.class);
            story.await("n1", Configured.class);
            story.cut(300, "n1 n4 n5", "n2 n3").runFor(250);
          });
    }

    @Test
    void replacesManyAtOnce() {
      RaftRules broken =
          new RaftRules() {
            @Override
            protected boolean changesJointly() {
              return false;
            }
          };
      assertCaught(
          broken,
          "raft/one-change-at-a-time",
          story -> led(story).order(900, MEMBERS, "n1", "n4", "n5").runFor(800));
    }

    @Test
    void givesVoteTooSoon() {
      RaftRules broken =
          new RaftRules() {
            @Override
            protected boolean mayLetVote(boolean caughtUp) {
              return true;
            }
          };
      assertCaught(
          broken, "raft/voters-caught-up", story -> led(story).order(500, ADD, "n4").runFor(400));
    }

    @Test
    void leaderOnItsWayOutCountsItself() {
      RaftRules broken =
          new RaftRules() {
            @Override
            protected boolean countsItself(boolean votes) {
              return true;
            }
          };
      assertCaught(
          broken,
          "raft/stored-by-majority",
          story -> {
            led(story).order(500, REMOVE, "n1").await("n1", Configured.class);
            story.cut(300, "n1 n2", "n3").runFor(250);
          });
    }

    @Test
    void aRemovedLeaderThatStaysIsCaught() {
      RaftRules broken =
          new RaftRules() {
            @Override
            protected boolean leavesOffice(boolean votes) {
              return false;
            }
          };
      assertCaught(
          broken,
          "raft/one-change-at-a-time",
          story ->
              led(story.at(600, "c1", new Put("k", "v"))).order(500, REMOVE, "n1").runFor(700));
    }

    @Test
    void aCandidateThatIsNoVoterIsCaught() {
      RaftRules broken =
          new RaftRules() {
            @Override
            protected boolean mayStand(boolean votes, boolean votedBefore) {
              return true;
            }
          };
      assertCaught(
          broken,
          "raft/voters-stand",
          story -> story.electionOrder("n1", "n4").begin().runUntil(500));
    }
  }

  @Nested
  class Terms {
    @Test
    void followsLeaderOfOlderTerm() {
      RaftRules broken =
          new RaftRules() {
            @Override
            protected boolean isOutdated(long requestTerm, long currentTerm) {
              return false;
            }
          };
      assertCaught(
          broken,
          "raft/leader-completeness",
          story -> {
            led(story.at(310, "c1", new Put("k", "old")).at(900, "c1", new Put("k", "new")));
            story.cut(700, "n1 c1", "n2 n3").await("n2", BecameLeader.class);
            story.runFor(1_000);
          });
    }

    /** n1 leads again when it hears of an entry that n2 had in its first term, and no other has. */
    @Test
    void answersOfOlderTermsCount() {
      Consumer<RaftStory> plot =
          story -> {
            story.at(310, "c1", new Put("k", "v")).electionOrder("n1", "n3").begin().runUntil(300);
            story.cut(500, "n1 n2 c1", "n3 n4 n5").await("n2", Appended.class);
            Effect.Fate late = new Effect.Fate.Delay(Duration.ofSeconds(2));
            story.message(100, late, "n2", "n1", AppendAccepted.class).runUntil(790);
            story.crash("n2").runUntil(1_000).crash("n3").runUntil(3_000);
          };
      RaftRules broken =
          new RaftRules() {
            @Override
            protected boolean mayCountAnswer(long answerTerm, long currentTerm) {
              return true;
            }
          };
      assertThat(tell(RaftStory.of(5), new RaftRules(), plot).violated()).isEmpty();
      assertThat(tell(RaftStory.of(5), broken, plot).violated())
          .containsExactly("raft/stored-by-majority");
    }

    /** n3 is down, and n1, whose log is older, asks for votes more often than n2 can stand. */
    @Test
    void waitsForCandidateThatCannotWin() {
      Consumer<RaftStory> plot =
          story -> {
            story.electionOrder("n1", "n2").log("n2", 1, 1).begin().crash("n3").crash("n2");
            story.runFor(50).restart("n2").runFor(5_000);
          };
      RaftRules broken =
          new RaftRules() {
            @Override
            protected boolean restartsTimeout(boolean granted) {
              return true;
            }
          };
      assertThat(tell(new RaftRules(), plot).facts("n2", BecameLeader.class)).isNotEmpty();
      assertThat(tell(broken, plot).facts("n2", BecameLeader.class)).isEmpty();
    }

    @Test
    void newLeaderCommitsNothing() {
      Consumer<RaftStory> plot =
          story -> story.electionOrder("n1").log("n1", 1).term(1).begin().runUntil(900);
      RaftRules broken =
          new RaftRules() {
            @Override
            protected boolean startsWithNoOp() {
              return false;
            }
          };
      assertThat(tell(new RaftRules(), plot).facts("n1", Committed.class)).isNotEmpty();
      assertThat(tell(broken, plot).facts("n1", Committed.class)).isEmpty();
    }
  }
}
