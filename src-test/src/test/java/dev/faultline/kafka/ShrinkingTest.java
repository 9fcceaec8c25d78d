package dev.faultline.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.shrink.MinimalScenarioFormatter;
import dev.faultline.campaign.shrink.ShrinkLimits;
import dev.faultline.campaign.shrink.ShrinkResult;
import dev.faultline.campaign.shrink.Shrinker;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The minimal scenario of a failure of Kafka. */
@Tag("system")
class ShrinkingTest {
  private static final String FAILING =
      """
      seed: 1
      duration: 5s
      system:
        protocol: kafka
        flaw: A03
        nodes: { brokers: 3, controllers: 1, consumers: 0 }
        config:
          broker: { broker.heartbeat.interval.ms: 200, broker.session.timeout.ms: 800 }
          topics:
            orders: { replication.factor: 3, retention.bytes: 900000000 }
            unneeded: { partitions: 2 }
      network: { latency: 1ms }
      workload: { clients: 1, rate: 10/s }
      faults:
        - { on: { fact: Committed, node: b1 }, for: 4s, crash: { target: b1 } }
      """;

  @Test
  void keepsOnlyTheSettingsAndStepsThatMatter() {
    Protocols protocols = Protocols.installed();
    Scenario failing = new ScenarioLoader(protocols).parse(FAILING, "test", List.of());

    ShrinkResult minimal =
        new Shrinker(protocols, "test", ShrinkLimits.USUAL.withRuns(800))
            .shrink(failing)
            .orElseThrow();

    assertThat(MinimalScenarioFormatter.of(minimal, protocols, "run"))
        .contains("replication.factor", "asks: send", "truncated")
        .doesNotContain("unneeded", "retention.bytes", "Connected from");
    PreparedRun run = minimal.scenario().prepare(protocols);
    assertThat(run.deployment().misfits(run.settings())).isEmpty();
  }
}
