package dev.faultline.protocols.twophase;

import static dev.faultline.protocols.twophase.Isolation.READ_COMMITTED;
import static dev.faultline.protocols.twophase.Isolation.SNAPSHOT_ISOLATION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.Seen;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Busy;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Decision;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Done;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Inquiry;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Prepare;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ReadRequest;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ReadResponse;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Submit;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Timestamped;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Yes;
import dev.faultline.protocols.twophase.system.TwoPhaseProtocol;
import dev.faultline.testkit.ConfigOverrides;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CoordinatorIsolationTest {
  private static final Txid FIRST = new Txid(1, 1);

  private final CoordinatorStage stage =
      new CoordinatorStage(Coordination.ALONE, SNAPSHOT_ISOLATION);

  private void submitUpdate() {
    stage.context.fakeDisk().completeSyncs();
    List<Item> items = List.of(new Item.Read("k1"), new Item.Write("k1", "v"));
    stage.receive(CoordinatorStage.CLIENT, new Submit(1, 1, Optional.empty(), items));
    assertThat(stage.sent()).containsExactly(new ReadRequest(FIRST, List.of("k1")));
  }

  private List<TwoPhaseMessage> deliver(TwoPhaseMessage message) {
    stage.receive(CoordinatorStage.PARTICIPANT, message);
    return stage.sent();
  }

  private static List<Seen> seen(String value) {
    return List.of(new Seen("k1", Optional.of(value)));
  }

  @Test
  void theClientGetsWhatWasReadFirst() {
    submitUpdate();

    assertThat(deliver(new ReadResponse(FIRST, seen("a"))))
        .singleElement()
        .isInstanceOf(Prepare.class);
    assertThat(deliver(new ReadResponse(FIRST, seen("b")))).isEmpty();
    assertThat(deliver(new Yes(FIRST, seen("c")))).contains(new Done(1, 1, Optional.of(seen("a"))));
  }

  @Test
  void aReadThatTimesOutLeavesNothingToAbort() {
    submitUpdate();
    stage.context.runFor(TwoPhaseConfig.DEFAULT.timeout());

    assertThat(stage.sent()).containsExactly(new Busy(1, 1, FIRST));
    assertThat(deliver(new ReadResponse(FIRST, seen("a")))).isEmpty();
  }

  @Test
  void theCommitTimestampSurvivesCompactionAndARestart() {
    Timestamped commit = new Timestamped(new Decision(FIRST, true), new Txid(1, 2));
    submitUpdate();
    deliver(new ReadResponse(FIRST, seen("a")));
    assertThat(deliver(new Yes(FIRST, seen("a")))).contains(commit);

    stage.restart();
    stage.context.fakeDisk().completeSyncs();

    assertThat(stage.sent()).containsExactly(commit);
    assertThat(deliver(new Inquiry(FIRST))).containsExactly(commit);
  }

  @Test
  void anUpgradeCannotChangeTheLevel() {
    TwoPhaseConfig upgraded =
        ConfigOverrides.with(TwoPhaseConfig.DEFAULT, "isolation", READ_COMMITTED);

    assertThatThrownBy(() -> new TwoPhaseProtocol().checkUpgrade(TwoPhaseConfig.DEFAULT, upgraded))
        .hasMessageStartingWith("an upgrade cannot change 'isolation'");
  }

  @Test
  void aTransactionThatOnlyReadsEndsWithoutVotesAndDoesNotTimeOutLater() {
    stage.context.fakeDisk().completeSyncs();
    stage.receive(
        CoordinatorStage.CLIENT, new Submit(1, 1, Optional.empty(), List.of(new Item.Read("k1"))));
    stage.sent();

    assertThat(deliver(new ReadResponse(FIRST, seen("a"))))
        .containsExactly(new Done(1, 1, Optional.of(seen("a"))));
    stage.context.runFor(TwoPhaseConfig.DEFAULT.timeout());
    assertThat(stage.sent()).isEmpty();
  }
}
