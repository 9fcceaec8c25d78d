package dev.faultline.protocols.balancer.invariants;

import dev.faultline.protocols.balancer.BalancerConfig;
import dev.faultline.protocols.balancer.BalancerFact.CountedRequests;
import dev.faultline.protocols.balancer.BalancerFact.Executed;
import dev.faultline.protocols.balancer.BalancerFact.Picked;
import dev.faultline.protocols.balancer.BalancerRules;
import dev.faultline.protocols.balancer.RequestId;
import dev.faultline.protocols.balancer.Route;
import dev.faultline.protocols.balancer.policy.StandardPolicy;
import dev.faultline.testkit.InvariantHarness;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BalancerInvariantsTest {
  private static final NodeId S1 = NodeId.of("s1");
  private static final NodeId S2 = NodeId.of("s2");
  private static final Executed FIRST = executed(1, 0, 0);

  private static Executed executed(long number, int senderSession, int serverSession) {
    return new Executed(new RequestId(NodeId.of("c1"), 0, number), senderSession, serverSession);
  }

  @ParameterizedTest
  @CsvSource({"b1, s1", "c1, b1", "s1, s1"})
  void aSuccessNeedsAnExecution(String node, String at) {
    CountedRequests tooMany = new CountedRequests(NodeId.of(at), 3, 2, 1, 0);

    new InvariantHarness(new RequestConservationInvariant(List.of(S1)))
        .sees("s1", FIRST)
        .sees(node, new CountedRequests(NodeId.of(at), 3, 1, 1, 1), tooMany)
        .finds(
            node
                + " "
                + tooMany.describe()
                + ", but servers had executed at most 1, fewer than it counted as succeeded",
            tooMany);
  }

  @Test
  void aSecondExecutionIsFoundAsLongAsTheFirstIsRemembered() {
    InvariantHarness court =
        new InvariantHarness(new AtMostOnceInvariant(new RecentExecutionIndex()));
    LongStream.rangeClosed(1, 2L * RecentExecutionIndex.CAPACITY)
        .forEach(number -> court.sees("s1", executed(number, 0, 0)));
    long oldest = RecentExecutionIndex.CAPACITY + 2;

    court
        .sees("s2", executed(oldest, 0, 7))
        .finds(
            "c1#" + oldest + " was executed by s1 and again by s2",
            executed(oldest, 0, 0),
            executed(oldest, 0, 7));
  }

  @Test
  void theNextLifeOfAServerOrBalancerMayTakeACopy() {
    new InvariantHarness(new AtMostOnceInvariant(new RecentExecutionIndex()))
        .sees("s1", FIRST, executed(1, 0, 1), executed(1, 1, 1))
        .findsNothing();
  }

  @Test
  void anExemptCopyDoesNotHideTheExecutionBeforeIt() {
    new InvariantHarness(new AtMostOnceInvariant(new RecentExecutionIndex()))
        .sees("s1", FIRST, executed(1, 1, 0))
        .sees("s2", executed(1, 0, 7))
        .finds("c1#1 was executed by s1 and again by s2", FIRST, executed(1, 0, 7));
  }

  @Test
  void eachLifeOfEachBalancerHasCyclesOfItsOwn() {
    Route route =
        new Route(
            List.of(S1, S2),
            StandardPolicy.ROUND_ROBIN,
            BalancerConfig.DEFAULT,
            new BalancerRules(),
            List.of());
    InvariantHarness court =
        new InvariantHarness(new RoundRobinWeightInvariant(route))
            .sees("b1", new Picked(S2, 0), new Picked(S1, 0), new Picked(S1, 0), new Picked(S1, 1))
            .sees("b2", new Picked(S1, 1));
    court.findsNothing();

    court
        .sees("b1", new Picked(S1, 1))
        .finds(
            "b1 sent s1 more than its share of 1 of the 2 requests in a round-robin cycle",
            new Picked(S1, 1));
  }
}
