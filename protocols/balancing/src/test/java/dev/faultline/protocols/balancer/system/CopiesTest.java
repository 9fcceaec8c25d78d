package dev.faultline.protocols.balancer.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Effect;
import dev.faultline.protocols.balancer.BalancerConfig;
import dev.faultline.protocols.balancer.BalancerFact.Executed;
import dev.faultline.protocols.balancer.BalancerMessage.Call;
import dev.faultline.protocols.balancer.BalancerRules;
import dev.faultline.protocols.balancer.RequestsService;
import dev.faultline.protocols.balancer.RequestsService.Request;
import dev.faultline.protocols.balancer.Route;
import dev.faultline.protocols.balancer.policy.StandardPolicy;
import dev.faultline.simulation.Deployment;
import dev.faultline.testkit.SteppedSimulationFixture;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class CopiesTest {
  /** The network copies the call of a client to its only server. */
  private static final class Copied extends SteppedSimulationFixture<Copied> {
    private final BalancerRules rules;

    Copied(BalancerRules rules) {
      super(RequestsService.NAME, 1);
      this.rules = rules;
    }

    @Override
    protected Deployment<?> system() {
      return new BalancerDeployment(
          servers(),
          List.of(),
          new Route(servers(), StandardPolicy.RANDOM, BalancerConfig.DEFAULT, rules, List.of()));
    }

    Copied told() {
      return at(5, "c1", new Request(Duration.ofMillis(1)))
          .begin()
          .message(50, new Effect.Fate.Duplicate(Duration.ofMillis(5)), "c1", "n1", Call.class)
          .runFor(200);
    }
  }

  @Test
  void aCopyIsNotExecuted() {
    assertThat(new Copied(new BalancerRules()).told().facts(Executed.class)).hasSize(1);
  }

  @Test
  void aServerThatTakesCopiesIsCaught() {
    BalancerRules careless =
        new BalancerRules() {
          @Override
          protected boolean takes(boolean firstCopy) {
            return true;
          }
        };

    assertThat(new Copied(careless).told().violated()).containsExactly("balancer/at-most-once");
  }
}
