package dev.faultline.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.execution.CompletedRun;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Simulation;
import dev.faultline.testkit.LockingTestProtocol;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each operation holds a lock for 2 ms: until the client has the answer, and frees it. */
class MeasuresTest {
  private final Protocols protocols = Protocols.of(List.of(new LockingTestProtocol()));

  private String history = "full";

  private List<GaugeTimePerWrite> levels(String... operations) {
    String text =
        """
        duration: 1s
        system: { protocol: locks }
        network: { latency: 1ms }
        workload: { service: register, clients: 2 }
        operations: [%s]
        """
            .formatted(String.join(", ", operations));
    Scenario scenario =
        new ScenarioLoader(protocols).parse(text + "history: " + history, "locks.yaml", List.of());
    PreparedRun run = scenario.prepare(protocols);
    Simulation simulation = new Simulation(run.deployment(), run.settings(), run.options());
    return Measures.of(new CompletedRun(scenario, simulation.run(), List.of(), false, 0), protocols)
        .levels();
  }

  private static List<GaugeTimePerWrite> locked(long micros) {
    return List.of(new GaugeTimePerWrite("held", "locked", Optional.of(micros * 1000)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"full", "summary"})
  void aLevelIsSharedByTheOperationsThatChangeSomething(String kept) {
    history = kept;
    String write = "{ at: 100ms, client: c1, write: { value: a } }";
    String another = "{ at: 101ms, client: c2, write: { value: b } }";
    String read = "{ at: 200ms, client: c1, read: {} }";

    assertThat(levels(write)).isEqualTo(locked(2000));
    assertThat(levels(write, another)).isEqualTo(locked(2000));
    assertThat(levels(write, another, read)).isEqualTo(locked(3000));
  }

  /** The second write has its lock for half a millisecond more, and its answer too late. */
  @Test
  void whatComesAfterTheFaultPhaseDoesNotCount() {
    String write = "{ at: 100ms, client: c1, write: { value: a } }";
    String late = "{ at: 998500us, client: c2, write: { value: b } }";

    assertThat(levels(write, late)).isEqualTo(locked(2500));
  }

  @Test
  void nothingIsSharedWhereNothingChanges() {
    assertThat(levels("{ at: 100ms, client: c1, read: {} }"))
        .containsExactly(new GaugeTimePerWrite("held", "locked", Optional.empty()));
  }
}
