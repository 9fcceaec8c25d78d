package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Violation;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.protocols.counter.CounterConfig;
import dev.faultline.protocols.counter.system.CounterProtocol;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class ConsistencyShrinkingTest {
  private static final Protocols PROTOCOLS =
      Protocols.of(
          List.of(
              new GossipByDefault(new CounterProtocol()),
              Protocols.installed().require("two-phase-commit")));

  /** The counter with defaults that promise less, as a user's protocol may have. */
  private record GossipByDefault(CounterProtocol counter) implements Protocol<CounterConfig> {
    private static final Scenario GOSSIP =
        new ScenarioLoader(Protocols.installed())
            .parse(
                "system: { protocol: counter, config: { kind: pn-counter } }",
                "gossip.yaml",
                List.of());

    @Override
    public CounterConfig defaults() {
      return (CounterConfig) GOSSIP.system().config();
    }

    @Override
    public String name() {
      return counter.name();
    }

    @Override
    public String about() {
      return counter.about();
    }

    @Override
    public List<String> services() {
      return counter.services();
    }

    @Override
    public List<Flaw> flaws() {
      return counter.flaws();
    }

    @Override
    public Deployment<?> deploy(CounterConfig config, List<NodeId> nodes, Optional<String> flaw) {
      return counter.deploy(config, nodes, flaw);
    }
  }

  @Test
  void theViolatedModelStaysGuaranteed() {
    Scenario minimal =
        shrink(
            load(
                """
                duration: 600ms
                system: { protocol: counter, nodes: 3, flaw: N20, config: { kind: replicated } }
                workload: { clients: 4, rate: 400/s, keys: { count: 1 } }
                checks: [linearizable]
                """));
    assertThat(PROTOCOLS.deploy(minimal.system()).isLinearizable("counters")).isTrue();
  }

  @Test
  void aLostUpdateDoesNotShrinkToWriteSkew() {
    Scenario failing =
        load(
            """
            duration: 1s
            system: { protocol: two-phase-commit, config: { isolation: read-committed, locks: time-limit } }
            operations:
              - { at: 20ms, client: c1, update: { read: [a, b], write: [a], value: v1 } }
              - { at: 20ms, client: c2, update: { read: [a, b], write: [b], value: v2 } }
              - { at: 200ms, client: c1, update: { read: [c], write: [c], value: v3 } }
              - { at: 201ms, client: c2, update: { read: [c], write: [c], value: v4 } }
            checks: [serializable]
            recovery: false
            """);
    RunResult writeSkew =
        run(ScenarioEditor.withOperations(failing, failing.operations().subList(0, 2)));
    RunResult lostUpdate =
        run(ScenarioEditor.withOperations(failing, failing.operations().subList(2, 4)));
    FailureToPreserve target = FailureToPreserve.of(run(failing)).orElseThrow();

    assertThat(writeSkew.violations()).map(Violation::check).containsExactly("serializable");
    assertThat(target.isMetBy(writeSkew, 3)).isFalse();
    assertThat(target.isMetBy(lostUpdate, 3)).isTrue();
  }

  @Test
  void aFailureOfFinalReadsShrinksAndReplays() {
    Scenario minimal =
        shrink(
            load(
                """
                duration: 300ms
                system: { protocol: counter, nodes: 3, flaw: N22, config: { kind: g-counter } }
                workload: { clients: 4, rate: 100/s, keys: { count: 1 } }
                skipChecks: [counter]
                """));
    assertThat(minimal.operations()).hasSizeLessThan(4);
    assertThat(run(minimal).violations()).map(Violation::check).containsExactly("eventual");
  }

  /** Returns the minimal scenario as it is read from its file. */
  private static Scenario shrink(Scenario failing) {
    ShrinkResult minimal =
        new Shrinker(PROTOCOLS, "test", ShrinkLimits.USUAL.withRuns(60))
            .shrink(failing)
            .orElseThrow();
    return load(new ScenarioWriter(PROTOCOLS).printBriefly(minimal.scenario()));
  }

  private static RunResult run(Scenario scenario) {
    return new Execution(scenario, PROTOCOLS, false).run(Progress.NONE).result();
  }

  private static Scenario load(String text) {
    return new ScenarioLoader(PROTOCOLS).parse(text, "failing.yaml", List.of());
  }
}
