package dev.faultline.protocols.threephase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.threephase.ThreePhaseMessage.Answer;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Decision;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Prepare;
import dev.faultline.protocols.transactions.TxnOperation.Update;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedYes;
import dev.faultline.testkit.Settings;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** With compaction on, outcomes are dropped, but never one that a participant still needs. */
class OutcomeCollectorTest {
  private static ThreePhaseStory story() {
    return new ThreePhaseStory(
            3, Settings.with(ThreePhaseConfig.DEFAULT, "compactEvery", Optional.of(100)))
        .strictDisk()
        .at(9, "c1", new Update(List.of(), List.of("k1", "k2"), "v"))
        .begin();
  }

  @Test
  void aCommitIsKeptWhileAParticipantIsInDoubt() {
    ThreePhaseStory story = story().lose(Decision.class, "n1", "n3").runUntil(205);
    assertThat(story.ended("n2")).contains(true);
    assertThat(story.ended("n3")).isEmpty();

    story.crash("n1").runFor(1_000);
    assertThat(story.ended("n3")).contains(true);
    assertThat(story.violated()).isEmpty();
  }

  @Test
  void aCommitIsKeptUntilEveryParticipantHasItOnDisk() {
    for (int crash = 50; crash <= 400; crash += 50) {
      ThreePhaseStory slow =
          story().await("n3", ThreePhaseFact.PreCommitted.class).slowDisk(500, "n3", 1_000);
      slow.runUntil(crash).crash("n3").runFor(600).restart("n3").runFor(2_000);
      assertThat(slow.ended("n3")).as("crash at %d", crash).contains(true);
      assertThat(slow.violated()).as("crash at %d", crash).isEmpty();
    }
  }

  @Test
  void aLatePrepareDoesNotReopenAForgottenTransaction() {
    // The client hears nothing, so no retry has finished by then for the reply cache to match.
    ThreePhaseStory story =
        story().delay(470, Prepare.class, "n1", "n3").lose(Answer.class, "n1", "c1").runUntil(500);
    assertThat(story.ended("n2")).contains(false);
    assertThat(story.facts("n3", VotedYes.class)).isEmpty();
    assertThat(story.violated()).isEmpty();
  }
}
