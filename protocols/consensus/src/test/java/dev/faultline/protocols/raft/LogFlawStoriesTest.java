package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.Committed;
import dev.faultline.service.KvOperation.Put;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Flaws in what leaders and followers know of each other's logs, with the rule and without it. */
class LogFlawStoriesTest {
  @Nested
  @DisplayName("R09: the place of the second entry")
  class SecondEntry {
    /** Two entries of the same term follow the first. */
    private RaftStory play(RaftStory story) {
      return story
          .clients(2)
          .electionOrder("n1")
          .at(300, "c1", new Put("k", "second"))
          .at(300, "c2", new Put("k", "third"))
          .begin()
          .runUntil(1_000);
    }

    @Test
    void isAfterTheFirst() {
      assertThat(play(RaftStory.of(3)).violated()).isEmpty();
    }

    @Test
    void passesForThatOfTheFirst() {
      assertThat(play(RaftStory.of(3).flaw("R09")).violated()).contains("raft/log-matching");
    }
  }

  @Nested
  @DisplayName("R10: a server that leads again")
  class LeadsAgain {
    /**
     * In term 1, n2 confirms entries that n1 loses to n3's. In term 3, n1 counts n2 for an entry
     * that only n4 and n5 have on their disks, and then loses it.
     */
    private RaftStory play(RaftStory story) {
      story
          .strictDisk()
          .clients(3)
          .electionOrder("n1", "n3")
          .entriesPerAppend(1)
          .config(config -> config.withPipeline(2))
          .at(310, "c1", new Put("k", "a"))
          .at(330, "c2", new Put("k", "b"))
          .at(350, "c3", new Put("k", "c"))
          .begin()
          .runUntil(300);
      story.cut(300, "n1 n2 c1 c2 c3", "n3 n4 n5").await("n3", BecameLeader.class);
      story.runUntil(600).cut(2_000, "n1 n3 n4 n5", "n2 c1 c2 c3").runUntil(750);
      story.crash("n3").slowDisk(1_000, "n1", 20).await("n1", BecameLeader.class);
      story.runFor(6).crash("n1").restart("n3").cut(3_000, "n1 n2 n3", "n4 n5").restart("n1");
      story.await("n1", BecameLeader.class);
      return story.runFor(100);
    }

    @Test
    void hasForgottenWhatItKnew() {
      RaftStory story = play(RaftStory.of(5));
      assertThat(story.facts("n1", Committed.class)).noneMatch(commit -> commit.term() == 3);
      assertThat(story.violated()).isEmpty();
    }

    @Test
    void goesByWhatItKnew() {
      RaftStory story = play(RaftStory.of(5).flaw("R10"));
      assertThat(story.facts("n1", Committed.class)).anyMatch(commit -> commit.term() == 3);
      assertThat(story.violated()).contains("raft/leader-completeness");
    }
  }

  @Nested
  @DisplayName("R40: a sync that ends after the entries that it covered were overwritten")
  class LateSync {
    /**
     * Four of n1's entries are being synced while n2's take their place. When n1 leads again, its
     * log is shorter, and it loses an entry that it has not synced.
     */
    private RaftStory play(RaftStory story) {
      story
          .strictDisk()
          .clients(4)
          .electionOrder("n1", "n2")
          .at(310, "c1", new Put("k", "a"))
          .at(310, "c2", new Put("k", "b"))
          .at(310, "c3", new Put("k", "c"))
          .at(310, "c4", new Put("k", "d"))
          .begin()
          .runUntil(300);
      story.slowDisk(900, "n1", 1_000).cut(300, "n1 c1 c2 c3 c4", "n2 n3").runUntil(600);
      story
          .cut(9_000, "n1 n2 n3", "c1 c2 c3 c4")
          .runUntil(2_500)
          .crash("n2")
          .slowDisk(300, "n1", 20)
          .await("n1", BecameLeader.class);
      story.runFor(6).crash("n1").crash("n3").restart("n2").restart("n1");
      story.await("n1", BecameLeader.class);
      return story.runFor(100);
    }

    @Test
    void aLateSyncDoesNotCountForNewerEntries() {
      RaftStory story = play(RaftStory.of(3));
      assertThat(story.facts("n1", Committed.class)).noneMatch(commit -> commit.term() == 3);
      assertThat(story.violated()).isEmpty();
    }

    @Test
    void withTheFlawALateSyncCommitsNewerEntries() {
      RaftStory story = play(RaftStory.of(3).flaw("R40"));
      assertThat(story.facts("n1", Committed.class)).anyMatch(commit -> commit.term() == 3);
      assertThat(story.violated()).contains("raft/leader-completeness");
    }
  }
}
