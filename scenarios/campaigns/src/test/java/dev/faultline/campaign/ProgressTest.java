package dev.faultline.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Violation;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Simulation;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressTest {
  /** Otherwise the watch reports a hang wherever that run takes longer than its timeout. */
  @Test
  void theRunWithoutFaultsCountsAsProgress() {
    Protocols protocols = Protocols.installed();
    String text =
        """
        duration: 1s
        system: { protocol: file-lock, nodes: 1, flaw: L20, config: { lease: 50ms } }
        workload: { clients: 2, rate: 20/s, keys: { count: 1 } }
        faults: [{ at: 500ms, for: 10ms, crash: { target: r1 } }]
        """;
    PreparedRun run =
        new ScenarioLoader(protocols).parse(text, "test.yaml", List.of()).prepare(protocols);
    Simulation simulation = new Simulation(run.deployment(), run.settings(), run.options());

    assertThat(simulation.run().violations()).map(Violation::check).containsExactly("liveness");
    assertThat(simulation.progress()).isGreaterThan(simulation.events());
  }
}
