package dev.faultline.protocols.twophase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.multipaxos.Acceptance;
import dev.faultline.protocols.multipaxos.Ballot;
import dev.faultline.protocols.multipaxos.Configurations.Governing;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Accepted;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Encouraged;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Learned;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Piece;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Promise;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.SnapshotPart;
import dev.faultline.protocols.multipaxos.Snapshot;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Item;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.CoordinatorDurableState.Change;
import dev.faultline.protocols.twophase.ReplicatedDecisionLog.Decree;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Decision;
import dev.faultline.protocols.twophase.TwoPhaseMessage.OfMultiPaxos;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class CoordinatorOnMultiPaxosTest {
  private final CoordinatorStage stage = new CoordinatorStage(Coordination.MULTI_PAXOS);
  private final Ballot ballot = new Ballot(1, stage.context.self());

  private void hear(MultiPaxosMessage message) {
    stage.receive(CoordinatorStage.OTHER, new OfMultiPaxos(message));
  }

  /**
   * Another server has accepted what was proposed for a slot.
   *
   * @param chosen up to where it knows what was chosen
   */
  private void accepted(long slot, long chosen) {
    hear(new Accepted(0, ballot, slot, 1, chosen, 0));
  }

  @BeforeEach
  void lead() {
    stage.context.timer("log/election timeout").fire();
    hear(new Encouraged(0, ballot, Ballot.NONE, true));
    hear(new Promise(0, ballot, 1, 0, List.of(), List.of()));
    accepted(1, 0);
  }

  @Test
  @DisplayName("a decision is told once a majority has it")
  void majority() {
    Txid id = stage.voted();
    assertThat(stage.sent()).isEmpty();

    accepted(2, 1);
    assertThat(stage.sent()).contains(new Decision(id, true));
  }

  @Test
  @DisplayName("a leader coordinates again after a predecessor's claim that a late promise told of")
  void lateClaim() {
    Command claim =
        new Command.Own(1, new Decree(0, new Change.NewLife(CoordinatorStage.OTHER, 5)));
    Acceptance earlier = new Acceptance(new Ballot(0, CoordinatorStage.OTHER), claim);
    stage.receive(
        stage.coordinators.getLast(),
        new OfMultiPaxos(
            new Promise(
                0, ballot, 1, 0, List.of(), List.of(new MultiPaxosMessage.InSlot(2, earlier)))));
    accepted(2, 1);
    stage.context.timer("deferred").fire();
    stage.context.fakeDisk().completeSyncs();
    accepted(3, 2);

    Txid id = stage.voted();
    accepted(4, 3);

    assertThat(stage.sent()).contains(new Decision(id, true));
  }

  /** Here it hears of the other's decisions before it hears that the other leads. */
  @Test
  @DisplayName("a coordinator that others overtook never takes their decisions for its own")
  void overtaken() {
    stage.voted();

    accepted(1, 9);
    Configuration members = Configuration.initial(stage.coordinators);
    Snapshot later =
        new Snapshot(
            9, List.of(new Governing(1, members)), List.of(new Item.Piece(new Change.Lives(2))));
    hear(new SnapshotPart(1, new Piece(9, 0), later, true, 9));
    Command ofOther = new Command.Own(1, new Decree(2, new Change.Ended(new Txid(2, 1))));
    hear(new Learned(0, 10, List.of(ofOther), 10));

    assertThat(stage.sent()).isEmpty();
  }
}
