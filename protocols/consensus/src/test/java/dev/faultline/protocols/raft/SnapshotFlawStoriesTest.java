package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.LinkEnd;
import dev.faultline.protocols.raft.RaftDiagnosticFact.LeftBehind;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
import dev.faultline.protocols.raft.RaftFact.SnapshotTaken;
import dev.faultline.protocols.raft.RaftMessage.AppendEntries;
import dev.faultline.service.KvOperation.Get;
import dev.faultline.service.KvOperation.Put;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Flaws in taking, sending and installing snapshots, with the rule and without it. */
class SnapshotFlawStoriesTest {
  private static RaftStory snapshots(RaftStory story, int every) {
    return story.config(config -> config.withSnapshots(every, 64));
  }

  @Nested
  @DisplayName("R16: a request whose entries are in the snapshot")
  class LateRequest {
    /** The first request reaches n2 again after its snapshot of two entries. */
    private RaftStory play(RaftStory story) {
      snapshots(story, 2)
          .electionOrder("n1")
          .at(300, "c1", new Put("k", "a"))
          .at(2_000, "c1", new Put("k", "b"))
          .begin();
      Effect.Fate again = new Effect.Fate.Duplicate(Duration.ofSeconds(1));
      return story.message(150, again, "n1", "n2", AppendEntries.class).runUntil(3_000);
    }

    @Test
    void entriesThatAreInTheSnapshotAreIgnored() {
      RaftStory story = play(RaftStory.of(3));
      assertThat(story.facts("n2", SnapshotTaken.class)).isNotEmpty();
      assertThat(story.violated()).isEmpty();
    }

    @Test
    void withTheFlawEntriesInTheSnapshotAreAppendedAgain() {
      assertThat(play(RaftStory.of(3).flaw("R16")).violated()).contains("raft/log-matching");
    }
  }

  /** Nobody hears of n1's first entry; n2 puts another in its place, and takes a snapshot. */
  private static RaftStory oldLeaderComesBack(RaftStory story) {
    snapshots(story, 1).electionOrder("n1", "n2").at(2_000, "c1", new Put("k", "v")).begin();
    story.await("n1", BecameLeader.class);
    return story.dropFrom("n1").cut(400, "n1", "n2 n3 c1").runUntil(1_000);
  }

  @Nested
  @DisplayName("R17: a follower that needs the last entry of the snapshot")
  class LastEntryOfSnapshot {
    @Test
    void getsTheSnapshot() {
      RaftStory story = oldLeaderComesBack(RaftStory.of(3));
      assertThat(story.facts("n1", SnapshotInstalled.class)).hasSize(1);
      assertThat(story.violated()).isEmpty();
    }

    @Test
    void withTheFlawAFollowerAppliesItsConflictingEntry() {
      assertThat(oldLeaderComesBack(RaftStory.of(3).flaw("R17")).violated())
          .contains("raft/state-machine-safety");
    }
  }

  @Nested
  @DisplayName("R19: a snapshot that reaches a follower which is ahead of it")
  class LateSnapshot {
    /**
     * n3 gets five entries at once, but n1 does not hear of it, and sends it a snapshot of three.
     * The clients know from their reads who leads.
     */
    private RaftStory play(RaftStory story) {
      snapshots(story, 3)
          .clients(4)
          .electionOrder("n1")
          .entriesPerAppend(1)
          .config(config -> config.withSnapshots(3, 64).withPipeline(4))
          .at(200, "c1", new Get("k"))
          .at(200, "c2", new Get("k"))
          .at(200, "c3", new Get("k"))
          .at(200, "c4", new Get("k"))
          .at(310, "c1", new Put("k", "a"))
          .at(310, "c2", new Put("k", "b"))
          .at(310, "c3", new Put("k", "c"))
          .at(310, "c4", new Put("k", "d"))
          .begin()
          .runUntil(308);
      Cut unheard =
          new Cut.OneWay(
              LinkEnd.of(List.of(NodeId.of("n3"))), LinkEnd.of(List.of(NodeId.of("n1"))));
      return story.apply(150, new Effect.Partition(unheard)).runUntil(1_000);
    }

    @Test
    void aLateSnapshotIsNotInstalled() {
      RaftStory story = play(RaftStory.of(3));
      assertThat(story.facts("n3", SnapshotInstalled.class)).isEmpty();
      assertThat(story.violated()).isEmpty();
    }

    @Test
    void takesItsNewerEntries() {
      assertThat(play(RaftStory.of(3).flaw("R19")).violated()).contains("raft/leader-completeness");
    }
  }

  @Nested
  @DisplayName("R20: a follower whose entry at the end of the snapshot is another")
  class ConflictingEntry {
    private RaftStory play(RaftStory story) {
      return oldLeaderComesBack(story).crash("n3").runUntil(8_000);
    }

    @Test
    void aFollowerDiscardsItsConflictingEntry() {
      RaftStory story = play(RaftStory.of(3));
      assertThat(story.view("n1").lastIndex()).isEqualTo(2);
      assertThat(story.results()).hasSize(1);
    }

    @Test
    void keepsItAndRefusesWhatFollows() {
      RaftStory story = play(RaftStory.of(3).flaw("R20"));
      assertThat(story.facts("n1", SnapshotInstalled.class)).isNotEmpty();
      assertThat(story.view("n1").lastIndex()).isEqualTo(1);
      assertThat(story.results()).isEmpty();
    }
  }

  @Nested
  @DisplayName("R23: a follower that needs a snapshot from before the leader's term")
  class OlderSnapshot {
    /** n3 misses the entries up to n1's and n2's snapshot, and then n1 is gone. */
    private RaftStory play(RaftStory story) {
      snapshots(story, 2)
          .electionOrder("n1", "n2")
          .at(300, "c1", new Put("k", "a"))
          .at(400, "c1", new Put("k", "b"))
          .at(500, "c1", new Put("k", "c"))
          .at(2_000, "c1", new Put("k", "d"))
          .begin()
          .runUntil(250);
      return story.cut(700, "n3", "n1 n2 c1").runUntil(900).crash("n1").runUntil(8_000);
    }

    @Test
    void aLaggingFollowerGetsTheOlderSnapshot() {
      RaftStory story = play(RaftStory.of(3));
      assertThat(story.facts("n3", SnapshotInstalled.class)).isNotEmpty();
      assertThat(story.results()).hasSize(4);
    }

    @Test
    void withTheFlawALaggingFollowerGetsNoSnapshot() {
      RaftStory story = play(RaftStory.of(3).flaw("R23"));
      assertThat(story.facts("n2", BecameLeader.class)).isNotEmpty();
      assertThat(story.facts("n2", LeftBehind.class))
          .map(LeftBehind::follower)
          .containsOnly(NodeId.of("n3"));
      assertThat(story.results()).hasSize(3);
    }
  }
}
