package dev.faultline.protocols.threephase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.threephase.ThreePhaseFact.TookOver;
import dev.faultline.protocols.transactions.TxnOperation.Update;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedYes;
import dev.faultline.protocols.transactions.commitment.LockPolicy;
import dev.faultline.testkit.ConfigOverrides;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Servers die at every moment of a transaction, each half of a millisecond. */
class TerminationProtocolTest {
  private static final double BEGIN = 10.25;
  private static final double END = 17;
  private static final double STEP = 0.5;

  @Test
  @DisplayName("when the coordinator dies, all participants soon end the transaction alike")
  void coordinatorDies() {
    Set<Boolean> outcomes = new HashSet<>();
    for (double time = BEGIN; time < END; time += STEP) {
      ThreePhaseStory story = ThreePhaseStory.ofOne(3).runUntil(time).crash("n1");
      story.runFor(ThreePhaseStory.TERMINATED);
      Optional<Boolean> outcome = story.ended("n2");
      assertThat(story.violated()).isEmpty();
      assertThat(story.ended("n3")).as("died at %s", time).isEqualTo(outcome);
      assertThat(story.ended("n4")).as("died at %s", time).isEqualTo(outcome);
      assertThat(outcome).as("died at %s", time).isPresent();
      outcomes.add(outcome.get());
    }
    assertThat(outcomes).containsExactlyInAnyOrder(true, false);
  }

  @Test
  @DisplayName(
      "when whoever takes over dies as well, the last one ends it as the others would have")
  void successorDies() {
    for (double first = 11.25; first < END; first += STEP) {
      for (double second = 0; second < 4; second += STEP) {
        ThreePhaseStory story = ThreePhaseStory.ofOne(2).runUntil(first).crash("n1");
        if (story.runUntil(299).ended("n2").isEmpty()) {
          story.await("n2", TookOver.class);
        }
        story.runFor(second).crash("n2").runFor(ThreePhaseStory.TERMINATED);
        assertThat(story.ended("n3")).as("died at %s and %s", first, second).isPresent();
        story.restart("n2").runFor(1000);
        assertThat(story.ended("n2")).as("died at %s and %s", first, second).isPresent();
        assertThat(story.violated()).as("died at %s and %s", first, second).isEmpty();
      }
    }
  }

  @Test
  @DisplayName("when all die, they end the transaction once all participants are back")
  void totalFailure() {
    for (double time = 11.25; time < END; time += STEP) {
      ThreePhaseStory story = ThreePhaseStory.ofOne(2).runUntil(time).crash("n1", "n2", "n3");
      boolean told = story.facts(Decided.class).stream().anyMatch(Decided::commit);
      story.runFor(10).restart("n2").runFor(2000);
      if (story.ended("n2").isEmpty()) {
        story.restart("n3").runFor(1000);
      }
      assertThat(story.violated()).as("died at %s", time).isEmpty();
      if (told) {
        assertThat(story.ended("n2")).as("died at %s", time).contains(true);
      }
    }
  }

  @Test
  @DisplayName("who waited for its keys while others died does not vote any more")
  void tooLateToVote() {
    ThreePhaseStory story =
        new ThreePhaseStory(
                3, ConfigOverrides.with(ThreePhaseConfig.DEFAULT, "locks", LockPolicy.TIME_LIMIT))
            .at(9, "c1", new Update(List.of(), List.of("k2"), "first"))
            .at(9.1, "c2", new Update(List.of(), List.of("k1", "k2"), "second"))
            .begin()
            .runUntil(12)
            .crash("n1", "n2")
            .runFor(600);
    assertThat(story.facts("n3", VotedYes.class))
        .isNotEmpty()
        .allMatch(vote -> vote.id().number() == 1);

    story.restart("n2").runFor(1000);
    assertThat(story.ended("n2", "T1.2")).contains(false);
  }

  @Test
  @DisplayName("a partition between the phases splits the outcome: each side suspects the other")
  void partition() {
    ThreePhaseStory story = ThreePhaseStory.ofOne(2).runUntil(13.25).cut(1000, "n1 n2 c1", "n3");
    story.runFor(ThreePhaseStory.TERMINATED);
    assertThat(story.ended("n2")).contains(true);
    assertThat(story.ended("n3")).contains(false);
    assertThat(story.violated()).containsExactly("three-phase-commit/one-outcome");
  }

  @Test
  @DisplayName(
      "a client that asks another server for the same gets it once, and hears what it found")
  void onceOnly() {
    ThreePhaseStory story = ThreePhaseStory.ofOne(2).runUntil(14.75).crash("n1").runFor(1000);
    assertThat(story.ended("n2")).contains(true);
    assertThat(story.facts(Decided.class).stream().filter(Decided::commit)).hasSize(1);
    assertThat(story.history())
        .singleElement()
        .satisfies(each -> assertThat(each.outcome().toString()).startsWith("Ok"));
  }
}
