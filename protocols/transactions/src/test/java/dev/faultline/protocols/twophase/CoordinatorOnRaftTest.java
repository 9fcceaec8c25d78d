package dev.faultline.protocols.twophase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.raft.RaftMessage;
import dev.faultline.protocols.raft.RaftMessage.AppendAccepted;
import dev.faultline.protocols.raft.RaftMessage.AppendEntries;
import dev.faultline.protocols.raft.RaftMessage.PreVote;
import dev.faultline.protocols.raft.RaftMessage.Vote;
import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.TwoPhaseMessage.AskElsewhere;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Busy;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Decision;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Done;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Inquiry;
import dev.faultline.protocols.twophase.TwoPhaseMessage.OfRaft;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ReadResponse;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Submit;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CoordinatorOnRaftTest {
  private CoordinatorStage stage = new CoordinatorStage(Coordination.RAFT);

  private void hear(RaftMessage message) {
    stage.receive(CoordinatorStage.OTHER, new OfRaft(message));
  }

  /** The other coordinators vote for this one, and have the log up to an index. */
  private void lead(long term, long agreed) {
    stage.context.timer("log/election timeout").fire();
    hear(new PreVote(term - 1, true));
    hear(new Vote(term, true));
    accept(term, agreed);
  }

  private void accept(long term, long index) {
    hear(new AppendAccepted(term, index, 0));
  }

  private void followOther() {
    hear(new AppendEntries(2, 0, 0, 0, List.of(), 0, 1));
  }

  private void inquire(Txid id) {
    stage.receive(CoordinatorStage.PARTICIPANT, new Inquiry(id));
  }

  @Test
  @DisplayName("who does not lead the log sends clients on, and participants wait")
  void follower() {
    stage.submit();
    inquire(new Txid(1, 1));
    assertThat(stage.sent()).containsExactly(new AskElsewhere(1, 1));
  }

  @Test
  @DisplayName("a decision is told once a majority has it")
  void majority() {
    lead(1, 2);
    Txid id = stage.voted();
    assertThat(stage.sent()).isEmpty();

    accept(1, 3);
    assertThat(stage.sent()).contains(new Decision(id, true));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSnapshotIsReturnedOnlyIfAMajorityConfirmsTheLeader(boolean confirmed) {
    stage = new CoordinatorStage(Coordination.RAFT, Isolation.SNAPSHOT_ISOLATION);
    lead(1, 2);
    stage.receive(
        CoordinatorStage.CLIENT, new Submit(1, 1, Optional.empty(), List.of(new Item.Read("k1"))));
    stage.receive(CoordinatorStage.PARTICIPANT, new ReadResponse(new Txid(1, 1), List.of()));
    if (confirmed) {
      accept(1, 3);
    } else {
      followOther();
    }

    assertThat(stage.sent().stream().anyMatch(Done.class::isInstance)).isEqualTo(confirmed);
  }

  @Test
  @DisplayName("a new leader says nothing of what it may not know yet")
  void secondLife() {
    lead(1, 2);
    Txid id = stage.voted();
    stage.restart();

    lead(2, 4);
    inquire(id);
    assertThat(stage.sent()).isEmpty();

    accept(2, 5);
    assertThat(stage.sent()).containsExactly(new Decision(id, true));
  }

  @Test
  @DisplayName("who leads no more aborts what it has not decided, and nobody waits for that")
  void deposedBeforeDecision() {
    lead(1, 2);
    Txid id = stage.prepared();
    followOther();
    assertThat(stage.sent()).containsExactly(new Decision(id, false), new Busy(1, 1, id));
  }

  @Test
  @DisplayName("who leads no more does not know whether its last decision stands")
  void deposedAfterDecision() {
    lead(1, 2);
    Txid id = stage.voted();
    followOther();
    inquire(id);
    assertThat(stage.sent()).isEmpty();
  }

  @Test
  void aRetryOfACommittedRequestIsAnsweredWithoutAnotherEntry() {
    lead(1, 2);
    stage.voted();
    accept(1, 3);
    stage.sent();

    stage.submit();

    assertThat(stage.sent()).containsExactly(new Done(1, 1, Optional.of(List.of())));
  }

  @Test
  void aDeposedCoordinatorStopsResendingItsCommits() {
    lead(1, 2);
    stage.voted();
    accept(1, 3);
    followOther();
    stage.sent();

    stage.context.runFor(TwoPhaseConfig.DEFAULT.timeout());

    assertThat(stage.sent()).isEmpty();
  }
}
