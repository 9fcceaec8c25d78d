package dev.faultline.protocols.twophase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.transactions.Item;
import dev.faultline.protocols.transactions.Seen;
import dev.faultline.protocols.transactions.commitment.Shards;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Decision;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Inquiry;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Prepare;
import dev.faultline.protocols.twophase.TwoPhaseMessage.Yes;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.values.NodeId;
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
          new TwoPhaseRules());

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
}
