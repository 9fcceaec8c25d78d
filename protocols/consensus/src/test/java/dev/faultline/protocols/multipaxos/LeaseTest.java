package dev.faultline.protocols.multipaxos;

import static dev.faultline.protocols.multipaxos.OneServer.A;
import static dev.faultline.protocols.multipaxos.OneServer.FIRST;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.order.Order;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Accept;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Ask;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.InSlot;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Prepare;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Promise;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.Result;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.StandNow;
import dev.faultline.protocols.quorum.Quorum;
import dev.faultline.protocols.replicated.ReadMode;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Reads by lease, message by message: what {@link MultiPaxosRules#leases} relies on. With clocks
 * off by 1 %, a lease lasts 150 ms · 0.99 / 1.01, a bit over 147 ms.
 */
class LeaseTest {
  private static final MultiPaxosConfig CONFIG =
      ConfigOverrides.with(
          ConfigOverrides.with(MultiPaxosConfig.DEFAULT, "reads", ReadMode.LEASE), "window", 2L);
  private static final Ballot SECOND = new Ballot(2, NodeId.of("n2"));
  private static final Ballot THIRD = new Ballot(3, NodeId.of("n1"));

  private OneServer server = new OneServer(CONFIG, 3);
  private long reads;

  /** Is a read answered without asking anyone? */
  private boolean readsAlone() {
    server.takeSent();
    server.read(++reads);
    return isAnswered();
  }

  private boolean isAnswered() {
    return server.takeSent().stream().anyMatch(sent -> sent.message() instanceof Result);
  }

  @Test
  @DisplayName("a lease counts from when the round was sent, and the next answer begins another")
  void ends() {
    server.lead();
    assertThat(readsAlone()).isFalse();
    long round = server.beat();
    server.pass(100);
    server.confirm("n2", round);
    server.pass(47);
    assertThat(readsAlone()).isTrue();
    server.pass(1);
    assertThat(readsAlone()).isFalse();

    server.confirm("n1", server.beat());
    assertThat(readsAlone()).isTrue();
  }

  @Test
  @DisplayName(
      "a quorum of phase 2 holds up every quorum of phase 1: four of five where two prepare")
  void flexible() {
    server = new OneServer(ConfigOverrides.with(CONFIG, "quorum", new Quorum.Flexible(2, 4)), 5);
    server.lead();
    long round = server.beat();
    server.confirm("n1", round);
    server.confirm("n2", round);
    assertThat(readsAlone()).isFalse();
    server.confirm("n4", round);
    assertThat(readsAlone()).isTrue();
  }

  @Test
  @DisplayName("those count who decide on the next slot when the read comes")
  void membersOfTheMoment() {
    server.lead();
    server.receive("admin", new Ask(1, new Order.Remove(NodeId.of("n1"))));
    long round = server.beat();
    server.confirm("n1", round);
    assertThat(readsAlone()).isTrue();

    server.accept("n1", 1, 1);
    server.accept("n1", 2, 1);
    assertThat(server.view().members().servers()).containsExactly(NodeId.of("n2"), NodeId.of("n3"));
    assertThat(readsAlone()).isFalse();
  }

  @Test
  @DisplayName(
      "a lease is of no use before what an earlier leader may have acknowledged is executed")
  void earlierLeader() {
    server.onElectionTimeout();
    server.promise("n2", 0, 0, new InSlot(1, new Acceptance(FIRST, A)));
    server.confirm("n2", server.beat());
    assertThat(readsAlone()).isFalse();

    server.accept("n2", 1, 1);
    assertThat(isAnswered()).isTrue();
  }

  @Test
  @DisplayName("who told another to take over has no lease any more")
  void endsWithTransfer() {
    server.lead();
    server.confirm("n2", server.beat());
    server.receive("admin", new Ask(1, new Order.Transfer(NodeId.of("n2"))));
    assertThat(server.takeSent()).contains(new Sent<>("n2", new StandNow(0, OneServer.OWN)));
    assertThat(readsAlone()).isFalse();

    server.confirm("n2", server.beat());
    assertThat(readsAlone()).isFalse();
  }

  /** Does the server promise to support n2, or n1, as leader under a ballot? */
  private boolean promises(Ballot ballot, Ballot handedOver) {
    server.takeSent();
    server.receive(ballot.server().name(), new Prepare(0, ballot, 1, handedOver));
    return server.takeSent().stream().anyMatch(sent -> sent.message() instanceof Promise);
  }

  private void hear(Ballot ballot) {
    server.receive(ballot.server().name(), new Accept(0, ballot, 1, List.of(), 0, 0));
  }

  @Test
  @DisplayName("who heard a leader promises nobody else until leases are over, nor after a restart")
  void heedsLeader() {
    hear(FIRST);
    server.pass(149);
    assertThat(promises(SECOND, Ballot.NONE)).isFalse();

    server.restart();
    server.pass(149);
    assertThat(promises(SECOND, Ballot.NONE)).isFalse();
    server.pass(1);
    assertThat(promises(SECOND, Ballot.NONE)).isTrue();
  }

  @Test
  @DisplayName("a leader that hands over speaks for itself, not for the next one")
  void lateTransfer() {
    server.pass(150);
    hear(FIRST);
    assertThat(promises(SECOND, FIRST)).isTrue();
    hear(SECOND);
    assertThat(promises(THIRD, FIRST)).isFalse();
  }
}
