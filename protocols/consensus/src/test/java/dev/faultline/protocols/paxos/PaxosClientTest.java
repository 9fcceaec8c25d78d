package dev.faultline.protocols.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.history.Outcome;
import dev.faultline.protocols.paxos.PaxosMessage.Answer;
import dev.faultline.service.DecisionOperation.Propose;
import dev.faultline.service.DecisionResult;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class PaxosClientTest {
  private final FakeContext<PaxosMessage> context = new FakeContext<>("c1");
  private final List<NodeId> proposers = List.of(NodeId.of("n1"), NodeId.of("n2"), NodeId.of("n3"));
  private final PaxosClient client = new PaxosClient(context, proposers, Duration.ofMillis(200));
  private final List<Outcome<DecisionResult>> outcomes = new ArrayList<>();

  @BeforeEach
  void start() {
    client.start();
  }

  /** Proposes a value and says who was asked. */
  private NodeId propose(String key) {
    client.invoke(new Propose(key, "v"), outcomes::add);
    return asked();
  }

  private NodeId asked() {
    List<FakeContext.Sent<PaxosMessage>> sent = context.takeSent();
    assertThat(sent).hasSize(1);
    return NodeId.of(sent.getFirst().to());
  }

  @Test
  @DisplayName("an operation that ends without a word is the last that a silent proposer gets")
  void leavesTheSilent() {
    NodeId dead = propose("a");
    NodeId second = propose("b");
    context.timer("retry").fire();
    NodeId third = asked();
    assertThat(List.of(dead, second, third)).containsExactlyInAnyOrderElementsOf(proposers);

    client.receive(third, new Answer("b", "v", "v"));
    assertThat(outcomes).hasSize(1);
    assertThat(propose("c")).isEqualTo(third);
  }

  @Test
  @DisplayName("a client stays with whoever answers, be it late")
  void staysWithWhoAnswers() {
    NodeId slow = propose("a");
    context.timer("retry").fire();
    asked();
    client.receive(slow, new Answer("a", "v", "v"));
    assertThat(propose("b")).isEqualTo(slow);
  }
}
