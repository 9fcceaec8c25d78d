package dev.faultline.protocols.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.paxos.PaxosFact.BallotStarted;
import dev.faultline.protocols.paxos.PaxosFact.Learned;
import dev.faultline.protocols.paxos.PaxosMessage.Accept;
import dev.faultline.protocols.paxos.PaxosMessage.Decided;
import dev.faultline.protocols.paxos.PaxosMessage.Prepare;
import dev.faultline.protocols.quorum.Quorum;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/**
 * The shortest stories in which the flaws do harm, each told with the rule and without it. A ballot
 * that nobody disturbs is decided 6 ms after its client has asked.
 */
class FlawStoriesTest {
  @Nested
  @DisplayName("P01: an acceptor that restarts")
  class Restart {
    /** n1 and n2 choose a. n2 restarts before it hears of that, and is asked for b, with n3. */
    private PaxosStory play(PaxosStory story) {
      story.at(100, "c1", "a").at(200, "c2", "b").begin();
      story.lose(Prepare.class, "n1", "n3").lose(Accept.class, "n1", "n3");
      story.lose(Decided.class, "n1", "n2", "n3").runUntil(150);
      assertThat(story.learned("n1")).containsExactly("a");
      story.crash("n2").restart("n2");
      return story.lose(Prepare.class, "n2", "n1").lose(Accept.class, "n2", "n1").runUntil(250);
    }

    @Test
    void aRestartedAcceptorKeepsTheChosenValue() {
      PaxosStory story = play(servers(3));
      assertThat(story.learned("n2")).containsExactly("a");
      assertThat(story.violated()).isEmpty();
    }

    @Test
    void withTheFlawARestartedAcceptorBreaksAgreement() {
      PaxosStory story = play(servers(3).flaw("P01"));
      assertThat(story.learned("n2")).containsExactly("b");
      assertThat(story.violated()).contains("paxos/agreement");
    }
  }

  @Nested
  @DisplayName("P02: a promise that tells of an accepted value")
  class AcceptedValue {
    /** n1 and n2 choose a. n2, which has accepted a and not heard that it is chosen, wants b. */
    private PaxosStory play(PaxosStory story) {
      story.at(100, "c1", "a").at(200, "c2", "b").begin();
      story.lose(Accept.class, "n1", "n3").lose(Decided.class, "n1", "n2", "n3").runUntil(150);
      assertThat(story.learned("n1")).containsExactly("a");
      return story.lose(Prepare.class, "n2", "n1").runUntil(250);
    }

    @Test
    void anAcceptedValueIsProposedAgain() {
      PaxosStory story = play(servers(3));
      assertThat(story.learned("n2")).containsExactly("a");
      assertThat(story.violated()).isEmpty();
    }

    @Test
    void withTheFlawAnAcceptedValueIsReplaced() {
      PaxosStory story = play(servers(3).flaw("P02"));
      assertThat(story.learned("n2")).containsExactly("b");
      assertThat(story.violated()).contains("paxos/agreement");
    }
  }

  @Nested
  @DisplayName("P04: two proposers that begin at the same time")
  class SameTime {
    private PaxosStory play(PaxosStory story) {
      return story.at(100, "c1", "a").at(100, "c2", "b").begin().runUntil(1000);
    }

    @Test
    void haveBallotsOfTheirOwn() {
      PaxosStory story = play(servers(3));
      assertThat(story.learned("n1")).hasSize(1).isEqualTo(story.learned("n2"));
      assertThat(story.violated()).isEmpty();
    }

    @Test
    void withTheFlawTwoProposersShareABallot() {
      PaxosStory story = play(servers(3).flaw("P04"));
      assertThat(story.learned("n1")).containsExactly("a");
      assertThat(story.learned("n2")).containsExactly("b");
      assertThat(story.violated()).contains("paxos/one-value-per-ballot", "paxos/agreement");
    }
  }

  @Nested
  @DisplayName("P06: acceptances in different ballots")
  class DifferentBallots {
    /**
     * n1 gets a accepted by n3 in its first ballot and by n4 in its second; between them n2 gets b
     * accepted by n5. So n2's next ballot finds b at n5 with a higher number than a at n3.
     */
    private PaxosStory play(PaxosStory story) {
      story.at(100, "c1", "a").at(120, "c2", "b").begin();
      story.lose(Accept.class, "n1", "n4", "n5").runUntil(110);
      story.lose(Prepare.class, "n2", "n3").lose(Accept.class, "n2", "n3", "n4").runUntil(150);
      story.lose(Prepare.class, "n1", "n5").lose(Accept.class, "n1", "n3", "n5");
      story.lose(Decided.class, "n1", "n2").runUntil(210);
      return story.lose(Prepare.class, "n2", "n4").runUntil(250);
    }

    @Test
    void acceptancesInDifferentBallotsFormNoQuorum() {
      PaxosStory story = play(proposersApart());
      assertThat(story.learned("n1")).containsExactly("b");
      assertThat(story.violated()).isEmpty();
    }

    @Test
    void withTheFlawAcceptancesInDifferentBallotsFormAQuorum() {
      PaxosStory story = play(proposersApart().flaw("P06"));
      assertThat(story.learned("n1")).containsExactly("a");
      assertThat(story.learned("n2")).containsExactly("b");
      assertThat(story.violated()).contains("paxos/chosen-by-quorum", "paxos/agreement");
    }
  }

  @Nested
  @DisplayName("P14: two proposers that refuse each other's ballots")
  class Duel {
    /** Each prepare request overtakes the other proposer's request to accept, by 0.25 ms. */
    private PaxosStory play(PaxosStory story) {
      return story.at(100, "c1", "a").at(102.25, "c2", "b").begin().runUntil(2000);
    }

    @Test
    void duelingProposersFinishByBackingOff() {
      PaxosStory story = play(proposersApart());
      assertThat(story.times(Learned.class)).hasSize(2);
      assertThat(story.times(BallotStarted.class)).hasSizeLessThan(10);
      assertThat(story.violated()).isEmpty();
    }

    @Test
    void withTheFlawDuelingProposersNeverFinish() {
      PaxosStory story = play(proposersApart().flaw("P14"));
      assertThat(story.times(Learned.class)).isEmpty();
      assertThat(story.times(BallotStarted.class)).hasSizeGreaterThan(800);
    }
  }

  /** Every server plays every role. */
  private static PaxosStory servers(int count) {
    return new PaxosStory(PaxosConfig.DEFAULT, count);
  }

  /** n1 and n2 propose and learn, n3, n4 and n5 accept. */
  private static PaxosStory proposersApart() {
    PaxosConfig usual = PaxosConfig.DEFAULT;
    List<NodeId> proposers = List.of(NodeId.of("n1"), NodeId.of("n2"));
    List<NodeId> acceptors = IntStream.rangeClosed(3, 5).mapToObj(i -> NodeId.of("n" + i)).toList();
    PaxosConfig apart =
        new PaxosConfig(
            proposers,
            acceptors,
            proposers,
            new Quorum.Majority(),
            Learning.FROM_PROPOSER,
            false,
            usual.timeout(),
            usual.backOff(),
            usual.clientRetry(),
            Optional.empty());
    return new PaxosStory(apart, 5);
  }
}
