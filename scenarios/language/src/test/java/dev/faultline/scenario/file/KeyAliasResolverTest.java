package dev.faultline.scenario.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Deployment;
import dev.faultline.testkit.ProbeProtocol;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KeyAliasResolverTest {

  public record Config(
      @About("The delay before each retry.") @Alias(value = "backoff_in_ms", unit = "ms")
          List<Duration> backoff) {}

  private static final class Retrying extends DeclaredProtocol<Config> {
    Retrying() {
      super(ProtocolSpec.named("retrying", "Has a list of durations with an alias."));
    }

    @Override
    public Config defaults() {
      return new Config(List.of());
    }

    @Override
    public Deployment<?> deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
      ProbeProtocol probe = new ProbeProtocol();
      return probe.deploy(probe.defaults(), nodes, flaw);
    }
  }

  @Test
  void theUnitOfAnAliasAppliesToEachPlainNumberOfAList() {
    Scenario scenario =
        new ScenarioLoader(Protocols.of(List.of(new Retrying())))
            .parse(
                "{ duration: 1s, system: { protocol: retrying, config: { backoff_in_ms: [50, 2s] } } }",
                "a.yaml",
                List.of());

    assertThat(scenario.system().config())
        .isEqualTo(new Config(List.of(Duration.ofMillis(50), Duration.ofSeconds(2))));
  }
}
