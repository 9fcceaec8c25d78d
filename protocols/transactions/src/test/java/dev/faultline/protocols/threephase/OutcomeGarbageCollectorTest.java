package dev.faultline.protocols.threephase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.threephase.ThreePhaseMessage.Answer;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Decision;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Prepare;
import dev.faultline.protocols.threephase.ThreePhaseMessage.Yes;
import dev.faultline.protocols.transactions.TxnOperation.Update;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedYes;
import dev.faultline.protocols.transactions.commitment.LockPolicy;
import dev.faultline.testkit.ConfigOverrides;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** With compaction on, outcomes are dropped, but never one that a participant still needs. */
class OutcomeGarbageCollectorTest {
  private static final ThreePhaseConfig COMPACTING =
      ConfigOverrides.with(ThreePhaseConfig.DEFAULT, "compactEvery", Optional.of(100));

  private static ThreePhaseStory story() {
    return new ThreePhaseStory(3, COMPACTING)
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

  @Test
  void aTransactionThatIsForgottenWhileItWaitsForALockGetsNoVote() {
    ThreePhaseStory story =
        new ThreePhaseStory(3, ConfigOverrides.with(COMPACTING, "locks", LockPolicy.TIME_LIMIT))
            .at(9, "c1", new Update(List.of(), List.of("k2"), "waits"))
            .at(189, "c2", new Update(List.of(), List.of("k2"), "holds"))
            .begin();
    // T1.2 overtakes T1.1, and holds the lock until n3 asks for the lost decision at 391 ms.
    story.delay(185, Prepare.class, "n1", "n3").lose(Decision.class, "n1", "n3").runUntil(200);
    // T1.1 times out at 210 ms, and the marks pass it before its decision arrives.
    story.delay(150, Decision.class, "n1", "n3").lose(Answer.class, "n1", "c1").runUntil(380);
    assertThat(story.participant("n3").waiting()).isOne();

    story.runUntil(500);
    assertThat(story.facts("n3", VotedYes.class))
        .extracting(vote -> vote.id().toString())
        .containsExactly("T1.2");
    assertThat(story.participant("n3")).isEqualTo(new Participant.View(0, 0, 0));
    assertThat(story.violated()).isEmpty();
  }

  @Test
  void aVoteBelowTheAnnouncedMarkIsStillFinished() {
    ThreePhaseStory story = story().delay(360, Prepare.class, "n1", "n3").runUntil(100);
    // The transaction times out at 210 ms. The mark of n3 passes it before the prepare request
    // arrives, but that of n2 waits for a slow sync, so n3 forgets only after it has voted.
    story.cut(2_000, "n1 n2 n3", "c1").slowDisk(300, "n2", 400);
    story.lose(Decision.class, "n1", "n3").lose(Yes.class, "n3", "n1").runUntil(550);
    assertThat(story.participant("n3")).isEqualTo(new Participant.View(1, 1, 0));

    story.runFor(500);
    assertThat(story.ended("n3")).contains(false);
    assertThat(story.participant("n3")).isEqualTo(new Participant.View(0, 0, 0));
    assertThat(story.violated()).isEmpty();
  }
}
