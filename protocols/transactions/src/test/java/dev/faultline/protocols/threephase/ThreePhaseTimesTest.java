package dev.faultline.protocols.threephase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Finished;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedYes;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the third phase costs beside {@code CommitTimesTest} of two-phase commit. */
class ThreePhaseTimesTest {
  private static final int PARTICIPANTS = 3;

  private final ThreePhaseStory story = ThreePhaseStory.ofOne(PARTICIPANTS).runUntil(30);

  private static List<Long> micros(List<Long> nanos) {
    return nanos.stream().map(time -> time / 1000 - 10_000).distinct().toList();
  }

  @Test
  void theDecisionTakesFourMessagesAndTwoSyncs() {
    assertThat(micros(story.times(Decided.class))).containsExactly(5000L);
  }

  @Test
  void aParticipantIsInDoubtForFourMessagesAndASync() {
    assertThat(micros(story.times(VotedYes.class))).containsExactly(1500L);
    assertThat(micros(story.times(Finished.class))).containsExactly(6000L);
  }

  @Test
  void fiveMessagesForEachParticipant() {
    Map<String, Long> sent = story.sent();
    sent.keySet().removeAll(List.of("Heartbeat", "Submit", "Answer"));
    assertThat(sent)
        .containsOnlyKeys("Prepare", "Yes", "PreCommit", "Acknowledgement", "Decision")
        .allSatisfy((type, count) -> assertThat(count).isEqualTo(PARTICIPANTS));
  }
}
