package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Invariant;
import dev.faultline.check.Verdicts;
import dev.faultline.fault.FaultAction;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.kit.DurableServer;
import dev.faultline.protocols.kit.FoundDamage;
import dev.faultline.random.Distribution;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The kit's {@link FoundDamage} as a fault trigger, in a protocol that does not declare it. */
class FoundDamageTriggerTest {
  private static final Protocols PROTOCOLS = Protocols.of(List.of(new Appending()));
  private static final ScenarioLoader LOADER = new ScenarioLoader(PROTOCOLS);
  private static final String DAMAGED =
      """
      duration: 3s
      recovery: false
      system: { protocol: appending, nodes: 1 }
      faults:
        - { at: 1s, disk: { target: n1, corrupt: 100% } }
        - { at: 1100ms, for: 100ms, crash: { target: n1 } }
        - { id: triggered, TRIGGER: { fact: FoundDamage }, for: 1s, pause: { target: reporter } }
      """;

  @ParameterizedTest
  @ValueSource(strings = {"on", "each"})
  void triggersAFaultAndIsWrittenBack(String trigger) {
    Scenario scenario = LOADER.parse(DAMAGED.replace("TRIGGER", trigger), "damaged", List.of());
    PreparedRun run = scenario.prepare(PROTOCOLS);
    RunResult result = new Simulation(run.deployment(), run.settings(), run.options()).run();
    String printed = new ScenarioWriter(PROTOCOLS).printBriefly(scenario);

    assertThat(result.actions())
        .extracting(FaultAction::id)
        .anyMatch(id -> id.startsWith("triggered"));
    assertThat(LOADER.parse(printed, "damaged", List.of())).isEqualTo(scenario);
  }

  @Test
  void isNotAmongTheFactsThatCampaignsDraw() {
    assertThat(Vocabulary.of(new Cluster()).facts()).containsExactly("Appended");
  }

  record Config() {}

  record Appended(long count) implements Fact {}

  private record Appending() implements Protocol<Config> {
    @Override
    public String name() {
      return "appending";
    }

    @Override
    public String about() {
      return "Appends a few records at startup.";
    }

    @Override
    public Config defaults() {
      return new Config();
    }

    @Override
    public List<String> services() {
      return List.of();
    }

    @Override
    public Deployment<?> deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
      return new Cluster();
    }
  }

  private record Cluster() implements Deployment<String> {
    @Override
    public Node<String> node(Context<String> context) {
      return new Server(context);
    }

    @Override
    public Client<String, ?, ?> client(String service, Context<String> context) {
      throw new UnsupportedOperationException("no clients");
    }

    @Override
    public List<Invariant> invariants() {
      return List.of(new ObservesAppends("appending/observed"));
    }

    @Override
    public FaultBudget budget() {
      return FaultBudget.majority(1);
    }

    @Override
    public Recovery recovery() {
      return new Recovery(
          new Distribution.Constant(Duration.ofMillis(1)), Duration.ofSeconds(1), 1);
    }
  }

  private static final class Server extends DurableServer<String, Appended> {
    Server(Context<String> context) {
      super(context, /* compactEvery= */ 0);
    }

    @Override
    protected void recovered() {
      append(1);
    }

    private void append(long count) {
      log.append(new Appended(count));
      if (count < 5) {
        log.whenDurable(() -> append(count + 1));
      }
    }

    @Override
    protected void apply(Appended change) {}

    @Override
    protected List<Appended> snapshot() {
      return List.of();
    }

    @Override
    protected void handle(NodeId from, String message) {}
  }

  private record ObservesAppends(String name) implements Invariant {
    @Override
    public List<Class<? extends Fact>> observes() {
      return List.of(Appended.class);
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {}
  }
}
