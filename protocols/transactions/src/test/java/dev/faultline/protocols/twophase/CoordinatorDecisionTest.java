package dev.faultline.protocols.twophase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Coordinates;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Recorded;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.protocols.transactions.commitment.Shards;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Acknowledgement;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Busy;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Conflict;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Decision;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Done;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Inquiry;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Prepare;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Refusal;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Submit;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Yes;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A single coordinator, whose transactions write a key at {@code n2} and one at {@code n3}. */
class CoordinatorDecisionTest {
  private static final TwoPhaseConfig CONFIG = TwoPhaseConfig.DEFAULT;
  private static final List<NodeId> BOTH = List.of(NodeId.of("n2"), NodeId.of("n3"));
  private static final Txid ID = new Txid(1, 1);
  private static final Yes YES = new Yes(ID, List.of());
  private static final Decision COMMIT = new Decision(ID, true);
  private static final Decision ABORT = new Decision(ID, false);
  private static final Done DONE = new Done(7, 1, Optional.of(List.of()));

  private final FakeContext<TwoPhaseMessage> context = new FakeContext<>("n1");
  private TwoPhaseNode node = start();

  private TwoPhaseNode start() {
    TwoPhaseNode started =
        new TwoPhaseNode(
            context,
            List.of(context.self()),
            new Shards(BOTH),
            CONFIG,
            new TwoPhaseRules(),
            InquiryBackOff.NONE);
    started.start();
    context.fakeDisk().completeSyncs();
    return started;
  }

  private List<Sent<TwoPhaseMessage>> from(String sender, TwoPhaseMessage message) {
    node.receive(NodeId.of(sender), message);
    context.fakeDisk().completeSyncs();
    return context.takeSent();
  }

  private List<Sent<TwoPhaseMessage>> submit(long number) {
    return from(
        "c1",
        new Submit(
            7,
            number,
            Optional.empty(),
            List.of(new Item.Write("k1", "v"), new Item.Write("k2", "v"))));
  }

  private List<Sent<TwoPhaseMessage>> afterTheTimeout() {
    context.runFor(CONFIG.timeout());
    return context.takeSent();
  }

  private static Sent<TwoPhaseMessage> to(String receiver, TwoPhaseMessage message) {
    return new Sent<>(receiver, message);
  }

  private void commit() {
    submit(1);
    assertThat(from("n2", YES)).isEmpty();
    assertThat(from("n3", YES)).containsExactly(to("n2", COMMIT), to("n3", COMMIT), to("c1", DONE));
  }

  private static Txid lowWaterMark(List<Sent<TwoPhaseMessage>> prepares) {
    return ((Prepare) prepares.getFirst().message()).oldest();
  }

  @Test
  void aCommitIsResentToEachParticipantUntilThatAcknowledgesIt() {
    commit();
    from("n2", new Acknowledgement(ID));
    assertThat(afterTheTimeout()).containsExactly(to("n3", COMMIT));
    assertThat(node.view()).hasToString("View[open=0, unacknowledged=1]");

    from("n3", new Acknowledgement(ID));
    assertThat(afterTheTimeout()).isEmpty();
    assertThat(context.timer("acknowledgements").isRunning()).isFalse();
    assertThat(context.facts())
        .containsExactly(
            new Coordinates(1),
            new Attempted(new Session(NodeId.of("c1"), 7), 1, ID),
            new Recorded(ID),
            new Decided(ID, true, BOTH, BOTH));
  }

  @Test
  void theLowWaterMarkIsTheOldestTransactionThatIsOpenOrNotFullyAcknowledged() {
    commit();
    assertThat(lowWaterMark(submit(2))).isEqualTo(ID);
    from("n2", new Acknowledgement(ID));
    from("n3", new Acknowledgement(ID));
    assertThat(lowWaterMark(submit(3))).isEqualTo(new Txid(1, 2));
    from("n2", new Yes(new Txid(1, 3), List.of()));
    from("n3", new Yes(new Txid(1, 3), List.of()));
    assertThat(lowWaterMark(submit(4))).isEqualTo(new Txid(1, 2));
  }

  @Test
  void aMissingVoteAbortsTheAttemptAndALateVoteLearnsThat() {
    submit(1);
    from("n2", YES);
    assertThat(from("n2", new Inquiry(ID))).isEmpty();

    assertThat(afterTheTimeout())
        .containsExactly(to("n2", ABORT), to("n3", ABORT), to("c1", new Busy(7, 1, ID)));
    assertThat(context.facts()).endsWith(new Decided(ID, false, BOTH, BOTH.subList(0, 1)));
    assertThat(from("n3", YES)).containsExactly(to("n3", ABORT));
  }

  @Test
  void aRefusalIsFinalEvenAfterARestart() {
    Sent<TwoPhaseMessage> refused = to("c1", new Done(7, 2, Optional.empty()));
    submit(2);
    assertThat(from("n2", new Refusal(ID)))
        .containsExactly(to("n2", ABORT), to("n3", ABORT), refused);
    node = start();

    assertThat(submit(2)).containsExactly(refused);
    assertThat(submit(1)).isEmpty();
  }

  @Test
  void aRestartedCoordinatorKnowsItsCommitsAndPresumesAbortOnlyUpToItsOwnTerm() {
    commit();
    node = start();

    assertThat(context.takeSent()).containsExactly(to("n2", COMMIT), to("n3", COMMIT));
    assertThat(submit(1)).containsExactly(to("c1", DONE));
    assertThat(from("n2", new Inquiry(new Txid(2, 9))))
        .containsExactly(to("n2", new Decision(new Txid(2, 9), false)));
    assertThat(from("n2", new Inquiry(new Txid(3, 1)))).isEmpty();
  }

  @Test
  void aNoVoteCannotReverseADecisionThatWaitsForItsSync() {
    submit(1);
    from("n2", YES);
    node.receive(BOTH.getLast(), YES);

    assertThat(from("n2", new Conflict(ID))).map(Sent::message).containsOnly(COMMIT, DONE);
  }
}
