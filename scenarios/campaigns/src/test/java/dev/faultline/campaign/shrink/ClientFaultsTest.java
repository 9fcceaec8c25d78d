package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.testkit.GroupedServersTestProtocol;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Failures that need a fault of a client. */
class ClientFaultsTest {
  private static final Protocols PROTOCOLS =
      Protocols.of(List.of(new GroupedServersTestProtocol()));

  private static Scenario load(String text) {
    return new ScenarioLoader(PROTOCOLS).parse(text, "clients.yaml", List.of());
  }

  @Tag("system")
  @Test
  @DisplayName("the crash of one client is left, in a scenario that reads back equal")
  void shrinks() {
    Scenario failing =
        load(
            """
            duration: 5s
            system: { protocol: grouped, nodes: 4 }
            workload: { service: register, clients: 6, rate: 50/s }
            faults:
              - { every: 1s, for: 300ms, pause: { target: participants } }
              - { at: 2s, for: 300ms, crash: { target: { random: 3, of: clients } } }
            """);
    ShrinkResult minimal =
        new Shrinker(PROTOCOLS, "9.9", new ShrinkLimits(5_000, Duration.ofMinutes(10)))
            .shrink(failing)
            .orElseThrow();

    assertThat(minimal.violation().check()).isEqualTo("grouped/starts-once");
    assertThat(minimal.scenario().faults())
        .singleElement()
        .extracting(fault -> fault.effect())
        .isEqualTo(new Effect.Crash(new Target.Named(List.of(NodeId.of("c1"))), false));
    String text = new ScenarioWriter(PROTOCOLS).print(minimal.scenario(), Optional.empty());
    assertThat(load(text)).isEqualTo(minimal.scenario());
  }

  @Test
  @DisplayName("a fault of clients gets weaker, one of servers does not begin to stop clients")
  void weaker() {
    assertThat(weaker("pause: { target: [c1, c2] }"))
        .contains(
            new Effect.Pause(new Target.Named(List.of(NodeId.of("c1")))),
            new Effect.Crash(new Target.Named(List.of(NodeId.of("c1"), NodeId.of("c2"))), false));
    assertThat(weaker("partition: [[c1], [n1]]"))
        .contains(new Effect.Partition(new Cut.Isolate(new Target.Named(List.of(NodeId.of("n1"))))))
        .doesNotContain(
            new Effect.Partition(new Cut.Isolate(new Target.Named(List.of(NodeId.of("c1"))))));
  }

  private static List<Effect> weaker(String effect) {
    Scenario scenario =
        load(
            "system: { protocol: grouped }\nworkload: { clients: 2 }\nfaults: [{ at: 1s, "
                + effect
                + " }]");
    return FaultWeakener.neighbours(scenario).stream()
        .map(weaker -> weaker.faults().getFirst().effect())
        .toList();
  }
}
