package dev.faultline.protocols.twophase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.Seen;
import dev.faultline.protocols.transactions.commitment.Shards;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Conflict;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Decision;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Inquiry;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Prepare;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ReadOnly;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ReadResult;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Submit;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Yes;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class CoordinatorTest {
  private static final NodeId CLIENT = NodeId.of("c1");
  private static final NodeId PARTICIPANT = NodeId.of("n2");

  private final FakeContext<TwoPhaseMessage> context = new FakeContext<>("n1");

  /** A life begins, and its first sync is still under way. */
  private TwoPhaseNode start() {
    context.fakeDisk().crash();
    TwoPhaseNode node =
        new TwoPhaseNode(
            context,
            List.of(context.self()),
            new Shards(List.of(PARTICIPANT)),
            TwoPhaseConfig.DEFAULT,
            new TwoPhaseRules(),
            InquiryBackOff.NONE);
    node.start();
    return node;
  }

  private List<TwoPhaseMessage> sent() {
    return context.takeSent().stream().map(Sent::message).toList();
  }

  private static Submit submit(long number) {
    return new Submit(1, number, Optional.empty(), List.of(new Item.Write("k1", "v" + number)));
  }

  @Test
  @DisplayName("a transaction is tried once at a time, and not when its client has gone on")
  void requestsThatComeAgain() {
    TwoPhaseNode node = start();
    context.fakeDisk().completeSyncs();
    node.receive(CLIENT, submit(1));
    Txid first = ((Prepare) sent().getFirst()).id();
    node.receive(CLIENT, submit(1));
    assertThat(sent()).isEmpty();

    node.receive(PARTICIPANT, new Conflict(first));
    sent();
    node.receive(CLIENT, submit(1));
    assertThat(sent()).hasOnlyElementsOfType(Prepare.class).hasSize(1);

    node.receive(CLIENT, submit(2));
    Txid second = ((Prepare) sent().getFirst()).id();
    node.receive(PARTICIPANT, new Conflict(second));
    sent();
    node.receive(CLIENT, submit(1));
    assertThat(sent()).isEmpty();
  }

  @Test
  @DisplayName("what a crash spared is told once it is durable: another crash could still lose it")
  void twoCrashesInARow() {
    TwoPhaseNode first = start();
    context.fakeDisk().completeSyncs();
    first.receive(CLIENT, submit(1));
    Txid id = ((Prepare) sent().getFirst()).id();
    first.receive(PARTICIPANT, new Yes(id, List.of()));

    TwoPhaseNode second = start();
    second.receive(PARTICIPANT, new Inquiry(id));
    assertThat(sent()).isEmpty();

    context.fakeDisk().completeSyncs();
    assertThat(sent()).containsExactly(new Decision(id, true));
  }

  @Test
  void aReadOnlyVoteIsAnsweredWithoutASyncOrADecision() {
    TwoPhaseNode node = start();
    context.fakeDisk().completeSyncs();
    node.receive(CLIENT, new Submit(1, 1, Optional.empty(), List.of(new Item.Read("k1"))));
    Txid id = ((Prepare) sent().getFirst()).id();
    List<Seen> seen = List.of(new Seen("k1", Optional.of("v")));

    node.receive(PARTICIPANT, new ReadOnly(id, seen));
    assertThat(sent()).containsExactly(new ReadResult(1, 1, seen));

    node.receive(PARTICIPANT, new ReadOnly(id, seen));
    context.fakeDisk().completeSyncs();
    assertThat(sent()).isEmpty();
  }
}
