package dev.faultline.protocols.tcc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.ServicePlacement;
import dev.faultline.protocols.orders.OrdersOperation.Order;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.tcc.TccMessage.Answer;
import dev.faultline.protocols.tcc.TccMessage.Submit;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A coordinator and a participant with compaction, both restarted after every order. */
class CompactionTest {
  private static final int STOCK = 15;
  private static final NodeId CLIENT = NodeId.of("c1");

  private final FakeContext<TccMessage> coordinator = new FakeContext<>("n1");
  private final FakeContext<TccMessage> participant = new FakeContext<>("n2");
  private final Map<String, TccNode> nodes = new TreeMap<>();

  private void restart(FakeContext<TccMessage> context) {
    TccConfig config =
        ConfigOverrides.with(
            ConfigOverrides.with(TccConfig.DEFAULT, "compactEvery", Optional.of(3)),
            "initialBalance",
            (long) STOCK);
    ServicePlacement places = new ServicePlacement(config.services(), List.of(participant.self()));
    Plan plan = Plan.atOnce(config.steps(), config.services());
    TccNode node = new TccNode(context, coordinator.self(), config, plan, places, new TccRules());
    nodes.put(context.self().name(), node);
    node.start();
    context.fakeDisk().completeSyncs();
  }

  /** Delivers messages until none is left, and returns those for the client. */
  private List<TccMessage> submit(long number) {
    List<TccMessage> answers = new ArrayList<>();
    nodes.get("n1").receive(CLIENT, new Submit(7, number, new Order("k1", "k2")));
    for (int round = 0; round < 5; round++) {
      for (FakeContext<TccMessage> sender : List.of(coordinator, participant)) {
        sender.fakeDisk().completeSyncs();
        for (FakeContext.Sent<TccMessage> sent : sender.takeSent()) {
          if (sent.message() instanceof Answer) {
            answers.add(sent.message());
          } else {
            nodes.get(sent.to()).receive(sender.self(), sent.message());
          }
        }
      }
    }
    return answers;
  }

  private int completed(int orders, boolean restarts) {
    restart(coordinator);
    restart(participant);
    int completed = 0;
    for (int number = 1; number <= orders; number++) {
      List<TccMessage> answers = submit(number);
      if (restarts) {
        restart(coordinator);
        restart(participant);
      }
      assertThat(submit(number)).hasSize(1).isEqualTo(answers);
      completed += ((Answer) answers.getFirst()).result() instanceof OrdersResult.Completed ? 1 : 0;
      assertThat(coordinator.fakeDisk().wal().copy()).hasSizeLessThanOrEqualTo(3);
      assertThat(participant.fakeDisk().wal().copy()).hasSizeLessThanOrEqualTo(3);
    }
    return completed;
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 200})
  void stockAndRepliesSurviveAndLogsStayBounded(int orders) {
    assertThat(completed(orders, true))
        .isBetween(1, STOCK)
        .isEqualTo(new CompactionTest().completed(orders, false));
  }
}
