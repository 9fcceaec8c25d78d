package dev.faultline.protocols.twophase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.Seen;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.DoubtLevel;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Finished;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.InDoubt;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.LockLevel;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedYes;
import dev.faultline.protocols.transactions.commitment.Shards;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Acknowledgement;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Conflict;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Decision;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Inquiry;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Prepare;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ReadOnly;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Refusal;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Yes;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ParticipantTest {
  private static final NodeId COORDINATOR = NodeId.of("n1");
  private static final NodeId OTHER = NodeId.of("n3");

  private final FakeContext<TwoPhaseMessage> context = new FakeContext<>("n2");
  private final TwoPhaseNode node =
      new TwoPhaseNode(
          context,
          List.of(COORDINATOR),
          new Shards(List.of(context.self(), OTHER)),
          TwoPhaseConfig.DEFAULT,
          new TwoPhaseRules(),
          InquiryBackOff.NONE);

  @BeforeEach
  void start() {
    node.start();
  }

  private static Txid id(long number) {
    return new Txid(1, number);
  }

  /** Asks for a vote on a transaction that writes a key. */
  private void prepare(long number, long oldest, String key) {
    prepare(COORDINATOR, id(number), id(oldest), key);
  }

  private void prepare(NodeId from, Txid id, Txid oldest, String key) {
    List<Item> items = List.of(new Item.Write(key, "v"));
    node.receive(from, new Prepare(id, id, oldest, items, List.of(context.self(), OTHER)));
  }

  /** What another participant is told that asks for the end of a transaction. */
  private List<Sent<TwoPhaseMessage>> told(long number) {
    context.takeSent();
    node.receive(OTHER, new Inquiry(id(number)));
    context.fakeDisk().completeSyncs();
    return context.takeSent().stream().filter(sent -> sent.to().equals(OTHER.name())).toList();
  }

  @Test
  @DisplayName("whoever asks about a transaction that is over for all others had better abort it")
  void tellsOfThoseThatItForgot() {
    prepare(1, 1, "a");
    node.receive(COORDINATOR, new Decision(id(1), false));
    prepare(5, 5, "b");

    assertThat(told(1)).containsExactly(new Sent<>("n3", new Decision(id(1), false)));
  }

  @Test
  @DisplayName("who voted cannot help, and who did not aborts for good")
  void helpsUnlessItVoted() {
    prepare(1, 1, "a");
    assertThat(told(1)).isEmpty();

    assertThat(told(2)).containsExactly(new Sent<>("n3", new Decision(id(2), false)));
    prepare(2, 1, "b");
    context.fakeDisk().completeSyncs();
    assertThat(context.takeSent()).isEmpty();
  }

  @Test
  @DisplayName("votes go to the newest coordinator, whatever an earlier one still asks for")
  void votesForTheNewest() {
    NodeId newest = NodeId.of("n9");
    Txid id = new Txid(2, 1);
    prepare(newest, id, id, "a");
    prepare(5, 5, "b");
    context.fakeDisk().completeSyncs();

    Yes vote = new Yes(id, List.of(new Seen("a", Optional.empty())));
    assertThat(context.takeSent()).containsExactly(new Sent<>("n9", vote));
  }

  private List<Sent<TwoPhaseMessage>> sentAfterSyncs() {
    context.fakeDisk().completeSyncs();
    return context.takeSent();
  }

  private static Sent<TwoPhaseMessage> toCoordinator(TwoPhaseMessage message) {
    return new Sent<>("n1", message);
  }

  private static Yes yes(long number) {
    return new Yes(id(number), List.of(new Seen("a", Optional.empty())));
  }

  @Test
  void itVotesAndAcknowledgesOnlyWhatIsDurableAndRepeatsBoth() {
    for (int i = 0; i < 2; i++) {
      prepare(1, 1, "a");
      assertThat(sentAfterSyncs()).containsExactly(toCoordinator(yes(1)));
    }
    node.receive(COORDINATOR, new Decision(id(1), true));
    node.receive(COORDINATOR, new Decision(id(1), true));
    assertThat(context.takeSent()).isEmpty();

    assertThat(sentAfterSyncs()).hasSize(2).containsOnly(toCoordinator(new Acknowledgement(id(1))));
    assertThat(context.facts())
        .containsExactly(
            new DoubtLevel(0),
            new LockLevel(0),
            new DoubtLevel(1),
            new LockLevel(1),
            new VotedYes(id(1)),
            new VotedYes(id(1)),
            new Finished(id(1), true, 0),
            new DoubtLevel(0),
            new LockLevel(0));
  }

  @Test
  void aDecisionFromAnotherParticipantIsPassedOnButNotAcknowledged() {
    prepare(1, 1, "a");
    sentAfterSyncs();
    node.receive(OTHER, new Decision(id(1), true));

    assertThat(sentAfterSyncs()).isEmpty();
    assertThat(told(1)).containsExactly(new Sent<>("n3", new Decision(id(1), true)));
  }

  @Test
  void anAbortThatOvertakesItsPrepareRequestPreventsTheVote() {
    node.receive(COORDINATOR, new Decision(id(1), false));
    prepare(1, 1, "a");

    assertThat(sentAfterSyncs()).isEmpty();
  }

  @Test
  void whileInDoubtItKeepsAskingTheCoordinatorAndTheOtherParticipants() {
    prepare(1, 1, "a");
    sentAfterSyncs();
    context.runFor(TwoPhaseConfig.DEFAULT.inquiry().multipliedBy(2));

    assertThat(context.takeSent())
        .allMatch(sent -> sent.message().equals(new Inquiry(id(1))))
        .map(Sent::to)
        .containsExactly("n1", "n3", "n1", "n3");
  }

  @Test
  void afterARestartItAsksAtOnceAndStillHoldsItsLocks() {
    prepare(1, 1, "a");
    sentAfterSyncs();
    context.facts().clear();
    TwoPhaseNode restarted =
        new TwoPhaseNode(
            context,
            List.of(COORDINATOR),
            new Shards(List.of(context.self(), OTHER)),
            TwoPhaseConfig.DEFAULT,
            new TwoPhaseRules(),
            InquiryBackOff.NONE);

    restarted.start();

    assertThat(context.facts())
        .containsExactly(new InDoubt(id(1)), new DoubtLevel(1), new LockLevel(1));
    assertThat(context.takeSent()).map(Sent::to).containsExactly("n1", "n3");
  }

  @Test
  void anInquiryAbortsATransactionThatWaitsForALock() {
    prepare(2, 1, "a");
    prepare(1, 1, "a");
    prepare(3, 1, "a");
    assertThat(sentAfterSyncs())
        .containsExactly(toCoordinator(new Conflict(id(3))), toCoordinator(yes(2)));
    assertThat(node.view()).hasToString("View[inDoubt=1, locks=1, waiting=1]");

    told(1);

    assertThat(node.view()).hasToString("View[inDoubt=1, locks=1, waiting=0]");
  }

  @Test
  void aRefusalKeepsNoLock() {
    node.receive(
        COORDINATOR,
        new Prepare(
            id(1), id(1), id(1), List.of(new Item.Withdraw("a", 101)), List.of(context.self())));
    prepare(2, 1, "a");

    assertThat(sentAfterSyncs())
        .containsExactly(toCoordinator(new Refusal(id(1))), toCoordinator(yes(2)));
  }

  @Test
  void aPrepareRequestBelowTheLowWaterMarkIsIgnored() {
    prepare(5, 5, "a");
    prepare(4, 4, "b");

    assertThat(sentAfterSyncs()).containsExactly(toCoordinator(yes(5)));
  }

  @Test
  void aRepeatedDecisionDoesNotReverseAKnownOutcome() {
    prepare(1, 1, "a");
    node.receive(COORDINATOR, new Decision(id(1), true));
    // A coordinator presumes abort for a transaction that all participants have acknowledged.
    node.receive(COORDINATOR, new Decision(id(1), false));

    assertThat(told(1)).containsExactly(new Sent<>("n3", new Decision(id(1), true)));
  }

  private void read(long number, NodeId... participants) {
    node.receive(
        COORDINATOR,
        new Prepare(
            id(number), id(number), id(1), List.of(new Item.Read("a")), List.of(participants)));
  }

  @Test
  void aSoleReaderVotesWithoutASyncAndKeepsNoLock() {
    read(1, context.self());
    context.runFor(Duration.ZERO);
    assertThat(context.takeSent())
        .containsExactly(
            new Sent<>("n1", new ReadOnly(id(1), List.of(new Seen("a", Optional.empty())))));

    prepare(2, 1, "a");
    context.fakeDisk().completeSyncs();
    assertThat(context.takeSent())
        .singleElement()
        .extracting(Sent::message)
        .isInstanceOf(Yes.class);
  }

  @Test
  void oneOfSeveralReadersKeepsItsLock() {
    read(1, context.self(), OTHER);
    context.fakeDisk().completeSyncs();
    context.takeSent();

    prepare(2, 1, "a");
    assertThat(context.takeSent()).containsExactly(new Sent<>("n1", new Conflict(id(2))));
  }
}
