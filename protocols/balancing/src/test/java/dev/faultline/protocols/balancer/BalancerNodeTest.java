package dev.faultline.protocols.balancer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.node.Shutdown;
import dev.faultline.protocols.balancer.BalancerMessage.Call;
import dev.faultline.protocols.balancer.policy.Policy;
import dev.faultline.protocols.balancer.policy.PolicyProvider;
import dev.faultline.protocols.balancer.policy.PolicySettings;
import dev.faultline.protocols.kit.ForwardingContext;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One balancer, message by message; the test plays its client and its three servers. */
class BalancerNodeTest {
  private static final NodeId CLIENT = NodeId.of("c1");

  private final FakeContext<BalancerMessage> context = new FakeContext<>("b1");
  private final BalancerNode balancer = start();
  private int sequence;

  /** Picks the host whose position is the request's key. */
  private static final class ByKey implements PolicyProvider {
    @Override
    public String word() {
      return "by-key";
    }

    @Override
    public Policy create(PolicySettings settings) {
      return pick -> pick.hosts().get((int) pick.key());
    }
  }

  private static final class RecordedShutdown implements Shutdown {
    private boolean hasExited;

    @Override
    public long graceNanos() {
      return Long.MAX_VALUE;
    }

    @Override
    public void exit() {
      hasExited = true;
    }
  }

  @Test
  void thePolicySeesTheKeyOfEachRequest() {
    assertThat(List.of(request(2), request(0), request(1), request(2)))
        .map(Sent::to)
        .containsExactly("s3", "s1", "s2", "s3");
  }

  @Test
  void aGracefulShutdownEndsWithTheLastRequestInProgress() {
    Sent<BalancerMessage> first = request(0);
    Sent<BalancerMessage> second = request(1);
    RecordedShutdown shutdown = new RecordedShutdown();

    balancer.stop(shutdown);
    serve(first);
    assertThat(shutdown.hasExited).isFalse();

    serve(second);
    assertThat(shutdown.hasExited).isTrue();
    assertThat(context.takeSent()).map(Sent::to).containsExactly("c1", "c1");
  }

  private BalancerNode start() {
    // The balancer embeds its health checks, which FakeContext alone does not support.
    BalancerNode node =
        new BalancerNode(
            new ForwardingContext<>(context) {
              @Override
              public void send(NodeId to, BalancerMessage message) {
                context.send(to, message);
              }
            },
            new Route(
                Caller.SERVERS.numbered(3),
                new ByKey(),
                BalancerConfig.DEFAULT,
                new BalancerRules(),
                List.of()));
    node.start();
    return node;
  }

  /** Sends the balancer a request, and returns the call that it forwards. */
  private Sent<BalancerMessage> request(long key) {
    RequestPayload demand =
        new RequestPayload(
            new RequestId(CLIENT, 0, ++sequence), 1, key, Priority.NORMAL, Sizes.NONE);
    balancer.receive(CLIENT, new Call(demand, 0, sequence, 0, 1_000_000_000));
    return context.takeSent().getFirst();
  }

  private void serve(Sent<BalancerMessage> forwarded) {
    balancer.receive(NodeId.of(forwarded.to()), ((Call) forwarded.message()).reply(Answer.SERVED));
  }
}
