package dev.faultline.protocols.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
import dev.faultline.protocols.raft.RaftFact.SnapshotLoaded;
import dev.faultline.protocols.raft.RaftFact.SnapshotTaken;
import dev.faultline.service.KvOperation.Append;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Snapshots on their way through a cluster. */
class SnapshotStoryTest {
  private static RaftStory story() {
    RaftStory story =
        RaftStory.of(3).electionOrder("n1").config(config -> config.withSnapshots(2, 1));
    for (int i = 0; i < 6; i++) {
      story.at(300 + 100L * i, "c1", new Append("k", "v" + i));
    }
    return story;
  }

  @Test
  @DisplayName("a follower that was away gets the snapshot, piece by piece, and then the log")
  void installed() {
    RaftStory story = story().begin();
    story.await("n1", BecameLeader.class);
    story.cut(1_000, "n3", "n1 n2 c1").runUntil(2_000);

    assertThat(story.facts("n1", SnapshotTaken.class)).isNotEmpty();
    assertThat(story.facts("n3", SnapshotInstalled.class)).isNotEmpty();
    assertThat(story.view("n3").commitIndex()).isEqualTo(story.view("n1").commitIndex());
    assertThat(story.violated()).isEmpty();
  }

  @Test
  @DisplayName("a server that comes back goes on from its snapshot")
  void loaded() {
    RaftStory story = story().begin().runUntil(1_000);
    story.crash("n2").runFor(50).restart("n2").runFor(500);

    assertThat(story.facts("n2", SnapshotLoaded.class)).hasSize(1);
    assertThat(story.view("n2").commitIndex()).isEqualTo(story.view("n1").commitIndex());
    assertThat(story.violated()).isEmpty();
  }
}
