package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.scenario.file.ScheduleOverrides;
import dev.faultline.simulation.HealingPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScheduleSectionTest {
  private static final String EVERY_STEP =
      """
      system: { protocol: raft }
      operations: [{ at: 5m, client: c1, get: { key: k1 } }]
      schedule:
        - { start: c1, choices: [2, 0], random: -7, clock: 5, wallClock: 1700000000000000000 }
        - { invoke: c1 }
        - { at: 2s, duplicate: { message: Vote, from: n1, to: n2 } }
        - { at: 2s, deliver: { message: "Yes", from: n1, to: c1, nth: 2 } }
        - { drop: { message: Vote, from: n1, to: n2 } }
        - { fire: { timer: election timeout, node: n1, nth: 3 } }
        - { sync: n1 }
        - { pause: n2 }
        - { crash: { node: n1, keep: { wal: 1 }, tear: [wal] } }
        - { abandon: c1 }
      """;

  private final Protocols protocols = Protocols.installed();
  private final ScenarioLoader loader = new ScenarioLoader(protocols);
  private final ScenarioWriter writer = new ScenarioWriter(protocols);

  @Test
  void everyStepSurvivesPrinting() {
    Scenario scenario = parse(EVERY_STEP);

    assertThat(scenario.schedule().orElseThrow().steps()).hasSize(10).doesNotHaveDuplicates();
    assertThat(parse(writer.print(scenario, Optional.empty()))).isEqualTo(scenario);
    assertThat(parse(writer.printBriefly(scenario))).isEqualTo(scenario);
  }

  @Test
  void theDurationAndTheRecoveryFollowFromTheSchedule() {
    Scenario scenario = parse(EVERY_STEP);

    assertThat(scenario.duration()).isEqualTo(Duration.ofMillis(2_007));
    assertThat(scenario.recovery()).isEqualTo(HealingPolicy.NONE);
    assertThat(writer.printBriefly(scenario)).doesNotContain("duration", "recovery");
  }

  @Test
  void overriddenSettingsGetOneWarningUntilTheyAreReset() {
    Scenario scenario =
        parse(
            EVERY_STEP
                + """
                network: { latency: 5ms, fifo: true, links: [{ from: n1, loss: 1% }] }
                disk: { sync: 9ms }
                clocks: { drift: 100ppm }
                workload: { clients: 1, rate: 5/s, timeout: 1ms }
                """,
            "system.serviceTime=1ms");

    assertThat(
            ScenarioDiagnostics.of(scenario, protocols).stream().map(Diagnostic::sentence).toList())
        .containsExactly(
            "the schedule overrides system.serviceTime, network.latency, network.links, disk.sync, clocks.drift, workload.rate");
    Scenario reset = ScheduleOverrides.reset(scenario, protocols);
    assertThat(
            ScenarioDiagnostics.of(parse(writer.printBriefly(reset)), protocols).stream()
                .map(Diagnostic::sentence)
                .toList())
        .isEmpty();
    assertThat(reset.network().fifo()).isTrue();
  }

  @Test
  void aSystemThatNeedsTcpIsRefused() {
    assertThatThrownBy(() -> parse("system: { protocol: kafka }\nschedule: []\n"))
        .hasMessageContaining(
            "test:2:11: schedule: a schedule has no model of TCP connections, which kafka needs");
  }

  @Test
  void aFileWithAScheduleMayExceedOneMebibyte(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(folder.resolve("long.yaml"), EVERY_STEP + "# comment\n".repeat(110_000));

    assertThat(loader.load(file, List.of()).schedule()).isEqualTo(parse(EVERY_STEP).schedule());
  }

  @Test
  void campaignsLeaveOutTheSectionExplore() {
    Scenario base =
        parse(
            "system: { protocol: raft, nodes: 5 }\nworkload: { clients: 1 }\nexplore: { mayCrash: [n5] }\n");
    Swarm swarm = new Swarm(protocols).untargeted();

    // Seed 1 runs the scenario as written.
    for (long seed = 1; seed <= 3; seed++) {
      assertThat(swarm.scenario(base, seed))
          .isEqualTo(swarm.scenario(base.withoutExploreSection(), seed));
      assertThat(writer.printBriefly(swarm.scenario(base, seed))).doesNotContain("explore");
    }
  }

  private Scenario parse(String text, String... overrides) {
    return loader.parse(text, "test", List.of(overrides));
  }
}
